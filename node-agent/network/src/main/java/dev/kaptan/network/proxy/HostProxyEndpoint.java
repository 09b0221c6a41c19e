package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/**
 * An HTTP proxy of this host that stands in for the endpoints of a Service that has none.
 *
 * @param ports of the host's address on the Pod bridge, by the Service's ports
 * @param addresses of this host at which the Service answers as well
 */
public record HostProxyEndpoint(Map<Integer, Integer> ports, List<String> addresses) {

    static final HostProxyEndpoint NONE = new HostProxyEndpoint(Map.of(), List.of());

    public HostProxyEndpoint {
        ports = Map.copyOf(ports);
        addresses = List.copyOf(addresses);
    }

    /** Marks its ports as those of a proxy that enforces NetworkPolicies itself. */
    List<RuleClaim> claims(String bridgeAddress) {
        return ports.values().stream()
                .map(port ->
                        RuleClaim.shared(
                                NftElement.of("http_proxies", bridgeAddress + " . tcp . " + port)))
                .toList();
    }
}
