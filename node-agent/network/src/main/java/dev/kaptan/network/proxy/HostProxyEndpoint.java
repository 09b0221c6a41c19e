package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/**
 * An HTTP proxy on this host (Ingress or Gateway) that receives the traffic of a Service with no
 * endpoints.
 *
 * @param ports the proxy's ports on the Pod bridge address, by Service port
 * @param addresses additional host addresses on which the Service is reachable
 */
public record HostProxyEndpoint(Map<Integer, Integer> ports, List<String> addresses) {

    static final HostProxyEndpoint NONE = new HostProxyEndpoint(Map.of(), List.of());

    public HostProxyEndpoint {
        ports = Map.copyOf(ports);
        addresses = List.copyOf(addresses);
    }

    /**
     * Returns the claims that add the proxy's ports to the {@code http_proxies} nftables set. For
     * those ports, the proxy enforces NetworkPolicies instead of the kernel.
     */
    List<NftElementClaim> claims(String bridgeAddress) {
        return ports.values().stream()
                .map(port ->
                        NftElementClaim.shared(
                                NftElement.of("http_proxies", bridgeAddress + " . tcp . " + port)))
                .toList();
    }
}
