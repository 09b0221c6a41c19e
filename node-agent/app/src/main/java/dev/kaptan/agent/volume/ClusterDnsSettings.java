package dev.kaptan.agent.volume;

import java.util.List;

/**
 * The cluster DNS settings.
 *
 * @param servers the server addresses; empty if the cluster has none
 * @param domain the domain of Services, such as {@code cluster.local}
 */
public record ClusterDnsSettings(List<String> servers, String domain) {

    public ClusterDnsSettings {
        servers = List.copyOf(servers);
    }

    List<String> searches(String namespace) {
        return List.of(namespace + ".svc." + domain, "svc." + domain, domain);
    }
}
