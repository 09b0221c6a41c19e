package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An HTTP proxy on this host (Ingress or Gateway) that receives the traffic of a Service with no
 * endpoints, and that of the free ports of {@code localhost}.
 *
 * @param ports the proxy's TCP ports on the Pod bridge address, by Service port
 * @param udpPorts the same for UDP
 */
public record HostProxyEndpoint(Map<Integer, Integer> ports, Map<Integer, Integer> udpPorts) {

    static final HostProxyEndpoint NONE = new HostProxyEndpoint(Map.of());

    public HostProxyEndpoint {
        ports = Map.copyOf(ports);
        udpPorts = Map.copyOf(udpPorts);
    }

    public HostProxyEndpoint(Map<Integer, Integer> ports) {
        this(ports, Map.of());
    }

    /**
     * Returns the claims that add the proxy's ports to the {@code http_proxies} nftables set.
     * NetworkPolicies see those ports as the Pod of an ingress controller. The UDP ports only pass
     * the firewall.
     */
    List<NftElementClaim> claims(String bridgeAddress) {
        return Stream.concat(
                        ports.values().stream()
                                .map(port ->
                                        NftElement.of(
                                                "http_proxies",
                                                bridgeAddress + " . tcp . " + port)),
                        udpPorts.values().stream()
                                .map(port ->
                                        NftElement.of(
                                                HostFirewallPorts.ENDPOINTS,
                                                bridgeAddress + " . udp . " + port)))
                .map(NftElementClaim::shared)
                .toList();
    }
}
