package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/**
 * An HTTP proxy on this host that acts as the endpoint of a Service without endpoints.
 *
 * @param ports its ports on the Pod bridge address, by Service port
 * @param addresses additional host addresses on which the Service is reachable
 */
public record HostProxyEndpoint(Map<Integer, Integer> ports, List<String> addresses) {

    static final HostProxyEndpoint NONE = new HostProxyEndpoint(Map.of(), List.of());

    public HostProxyEndpoint {
        ports = Map.copyOf(ports);
        addresses = List.copyOf(addresses);
    }

    /** Returns claims that mark its ports as a proxy that enforces NetworkPolicies itself. */
    List<NftElementClaim> claims(String bridgeAddress) {
        return ports.values().stream()
                .map(port ->
                        NftElementClaim.shared(
                                NftElement.of("http_proxies", bridgeAddress + " . tcp . " + port)))
                .toList();
    }
}
