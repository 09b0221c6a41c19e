package dev.kaptan.network.proxy;

import java.util.List;

/**
 * One port of a Service, with everything that decides where its packets go.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param nodePort 0 if it has none
 * @param clusterAddresses the Service's own
 * @param externalAddresses {@code spec.externalIPs}
 * @param balancerAddresses those of its load balancer
 * @param sourceRanges who may use the load balancer's addresses; everybody if empty
 * @param internalLocal {@code internalTrafficPolicy: Local}
 * @param externalLocal {@code externalTrafficPolicy: Local}
 * @param affinity seconds for which a client keeps its endpoint after its last connection ({@code
 *     sessionAffinity: ClientIP}); 0 if it does not
 * @param usable those of the endpoints that get connections from anywhere in the cluster
 */
record ServicePortInfo(
        String protocol,
        int port,
        int nodePort,
        List<String> clusterAddresses,
        List<String> externalAddresses,
        List<String> balancerAddresses,
        List<String> sourceRanges,
        boolean internalLocal,
        boolean externalLocal,
        int affinity,
        List<ProxyEndpoint> endpoints,
        List<ProxyEndpoint> usable) {

    ServicePortInfo {
        clusterAddresses = List.copyOf(clusterAddresses);
        externalAddresses = List.copyOf(externalAddresses);
        balancerAddresses = List.copyOf(balancerAddresses);
        sourceRanges = List.copyOf(sourceRanges);
        endpoints = List.copyOf(endpoints);
        usable = List.copyOf(usable);
    }

    /** Those on this host that get connections under a policy {@code Local}. */
    List<ProxyEndpoint> usableHere() {
        return ProxyEndpoint.usable(endpoints.stream().filter(ProxyEndpoint::local));
    }
}
