package dev.kaptan.network.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Plans what the table holds for a Service. Pure. */
final class ServiceRules {

    private ServiceRules() {}

    static List<Claim> of(List<ServicePort> ports) {
        return ports.stream().flatMap(ServiceRules::of).distinct().toList();
    }

    /**
     * Keeps the endpoints of a Service from all others, which could take them as external
     * addresses: machines reach the API servers by their own addresses.
     */
    static List<Claim> keep(List<ServicePort> ports) {
        return ports.stream()
                .flatMap(port ->
                        port.endpoints().stream()
                                .map(endpoint ->
                                        "%s . %s . %d"
                                                .formatted(
                                                        endpoint.address(),
                                                        port.protocol(),
                                                        endpoint.port())))
                .map(id -> new Claim(id, List.of(), Set.of()))
                .toList();
    }

    private static Stream<Claim> of(ServicePort port) {
        var claims = new ArrayList<Claim>();
        port.clusterAddresses()
                .forEach(address -> {
                    claims.add(Claim.shared(Element.of("cluster_addresses", address)));
                    claims.add(Frontend.ofCluster(address, port));
                });
        port.externalAddresses().forEach(address -> claims.add(Frontend.ofExternal(address, port)));
        port.balancerAddresses().forEach(address -> claims.add(Frontend.ofBalancer(address, port)));
        if (port.nodePort() != 0) {
            claims.add(Frontend.ofNodePort(port));
        }
        port.usable().forEach(endpoint -> claims.addAll(shared(endpoint, port.protocol())));
        port.usableHere().forEach(endpoint -> claims.addAll(shared(endpoint, port.protocol())));
        return claims.stream();
    }

    private static List<Claim> shared(Endpoint endpoint, String protocol) {
        var claims = new ArrayList<Claim>();
        var address = endpoint.address();
        if (endpoint.local()) {
            claims.add(Claim.shared(Element.of("hairpin", address + " . " + address)));
        }
        if (protocol.equals("udp")) {
            claims.add(Claim.shared(new Element("flows", address, FlowMark.of(address))));
        }
        return claims;
    }
}
