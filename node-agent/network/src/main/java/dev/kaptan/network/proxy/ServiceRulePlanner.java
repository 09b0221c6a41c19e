package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.AddressClaims;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Plans the nftables elements for a Service. Has no side effects. */
final class ServiceRulePlanner {

    private ServiceRulePlanner() {}

    /**
     * Returns the elements of the ports of one Service.
     *
     * @param times those at which the Service claimed its external IPs
     */
    static List<NftElementClaim> of(List<ServicePortInfo> ports, AddressClaims times) {
        return ports.stream().flatMap(port -> of(port, times)).distinct().toList();
    }

    /**
     * Claims a Service's endpoint addresses, such as those of the API servers, so that no other
     * Service can use them as external IPs.
     */
    static List<NftElementClaim> reserveEndpoints(List<ServicePortInfo> ports) {
        return ports.stream()
                .flatMap(port ->
                        port.endpoints().stream()
                                .map(endpoint ->
                                        "%s . %s . %d"
                                                .formatted(
                                                        endpoint.address(),
                                                        port.protocol(),
                                                        endpoint.port())))
                .map(id -> new NftElementClaim(id, List.of(), Set.of()))
                .toList();
    }

    private static Stream<NftElementClaim> of(ServicePortInfo port, AddressClaims times) {
        var portKey = AddressClaims.externalPort(port.protocol(), port.port());
        var claims = new ArrayList<NftElementClaim>();
        port.clusterAddresses()
                .forEach(address -> {
                    claims.add(NftElementClaim.shared(NftElement.of("cluster_addresses", address)));
                    claims.add(ServiceFrontendPlanner.ofCluster(address, port));
                });
        port.externalAddresses()
                .forEach(address ->
                        claims.add(
                                ServiceFrontendPlanner.ofExternal(address, port)
                                        .since(
                                                times.since(
                                                        AddressClaims.externalIp(address),
                                                        portKey))));
        port.balancerAddresses()
                .forEach(address -> claims.add(ServiceFrontendPlanner.ofBalancer(address, port)));
        if (port.nodePort() != 0) {
            claims.add(ServiceFrontendPlanner.ofNodePort(port));
        }
        port.usable().forEach(endpoint -> claims.addAll(shared(endpoint, port.protocol())));
        port.usableLocal().forEach(endpoint -> claims.addAll(shared(endpoint, port.protocol())));
        return claims.stream();
    }

    private static List<NftElementClaim> shared(ProxyEndpoint endpoint, String protocol) {
        var claims = new ArrayList<NftElementClaim>();
        var address = endpoint.address();
        if (endpoint.local()) {
            claims.add(NftElementClaim.shared(NftElement.of("hairpin", address + " . " + address)));
        }
        if (protocol.equals("udp")) {
            claims.add(
                    NftElementClaim.shared(
                            new NftElement("flows", address, ConntrackMark.of(address))));
        }
        return claims;
    }
}
