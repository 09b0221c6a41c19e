package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import java.util.List;

/**
 * One Service port with everything that determines its routing.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param nodePort 0 if it has none
 * @param clusterAddresses the cluster IPs
 * @param externalAddresses {@code spec.externalIPs}
 * @param balancerAddresses the load balancer IPs
 * @param sourceRanges the client CIDRs allowed on the load balancer IPs; empty allows all
 * @param internalLocal {@code internalTrafficPolicy: Local}
 * @param externalLocal {@code externalTrafficPolicy: Local}
 * @param affinity the {@code sessionAffinity: ClientIP} timeout in seconds, or 0 for none
 * @param usable the endpoints for cluster-wide traffic
 * @param aliased whether its other addresses share the endpoint entries of the cluster IP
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
        List<ProxyEndpoint> usable,
        boolean aliased) {

    ServicePortInfo {
        clusterAddresses = List.copyOf(clusterAddresses);
        externalAddresses = List.copyOf(externalAddresses);
        balancerAddresses = List.copyOf(balancerAddresses);
        sourceRanges = List.copyOf(sourceRanges);
        endpoints = List.copyOf(endpoints);
        usable = List.copyOf(usable);
    }

    IpFamily family() {
        return IpFamily.of(clusterAddresses.getFirst());
    }

    /** Returns the local endpoints that get connections under a {@code Local} traffic policy. */
    List<ProxyEndpoint> usableLocal() {
        return ProxyEndpoint.usable(endpoints.stream().filter(ProxyEndpoint::local));
    }
}
