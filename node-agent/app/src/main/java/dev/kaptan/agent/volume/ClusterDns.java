package dev.kaptan.agent.volume;

import java.util.List;

/**
 * The DNS of the cluster.
 *
 * @param servers their addresses; empty where the cluster has none
 * @param domain that Services are named below, such as {@code cluster.local}
 */
public record ClusterDns(List<String> servers, String domain) {

    public ClusterDns {
        servers = List.copyOf(servers);
    }

    List<String> searches(String namespace) {
        return List.of(namespace + ".svc." + domain, "svc." + domain, domain);
    }
}
