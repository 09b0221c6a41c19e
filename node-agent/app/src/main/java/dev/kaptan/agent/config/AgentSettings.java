package dev.kaptan.agent.config;

import dev.kaptan.client.connect.ComponentIdentity;

/** All settings of a node agent. */
public record AgentSettings(
        AgentProperties agent,
        EvictionProperties eviction,
        ShutdownProperties shutdown,
        CsiProperties csi,
        CdiProperties cdi,
        ServiceProxyProperties serviceProxy) {

    public ComponentIdentity identity() {
        return new ComponentIdentity("kubelet", "kubelet", agent.nodeName());
    }
}
