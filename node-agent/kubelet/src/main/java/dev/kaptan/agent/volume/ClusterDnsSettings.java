package dev.kaptan.agent.volume;

import java.util.List;

/**
 * The cluster DNS settings.
 *
 * @param servers the server addresses; empty if the cluster has none
 * @param domain the domain of Services, such as {@code cluster.local}
 * @param nodeAddresses what the node's name stands for on the host network, which does not use the
 *     servers
 */
public record ClusterDnsSettings(List<String> servers, String domain, List<String> nodeAddresses) {

    public ClusterDnsSettings {
        servers = List.copyOf(servers);
        nodeAddresses = List.copyOf(nodeAddresses);
    }

    List<String> searches(String namespace) {
        return List.of(namespace + ".svc." + domain, "svc." + domain, domain);
    }
}
