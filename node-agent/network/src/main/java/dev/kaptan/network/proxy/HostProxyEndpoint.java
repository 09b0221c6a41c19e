package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An HTTP proxy on this host (Ingress or Gateway) that receives the traffic of a Service with no
 * endpoints.
 *
 * @param ports the proxy's TCP ports on the Pod bridge address, by Service port
 * @param udpPorts the same for UDP
 * @param addresses additional host addresses on which the Service is reachable
 */
public record HostProxyEndpoint(
        Map<Integer, Integer> ports, Map<Integer, Integer> udpPorts, List<String> addresses) {

    static final HostProxyEndpoint NONE = new HostProxyEndpoint(Map.of(), List.of());

    public HostProxyEndpoint {
        ports = Map.copyOf(ports);
        udpPorts = Map.copyOf(udpPorts);
        addresses = List.copyOf(addresses);
    }

    public HostProxyEndpoint(Map<Integer, Integer> ports, List<String> addresses) {
        this(ports, Map.of(), addresses);
    }

    /** Keeps the addresses of one family. Loopback counts for both. */
    HostProxyEndpoint in(IpFamily family) {
        var all =
                addresses.stream()
                        .map(each ->
                                IpAddress.parse(each).loopback()
                                        ? IpAddresses.loopback(family)
                                        : each);
        return new HostProxyEndpoint(ports, udpPorts, IpAddresses.select(family, all));
    }

    /** Adds an address for other hosts, if the proxy has its ports on {@code localhost}. */
    HostProxyEndpoint advertisedAt(@Nullable String address) {
        return address == null || addresses.isEmpty()
                ? this
                : new HostProxyEndpoint(
                        ports,
                        udpPorts,
                        Stream.concat(addresses.stream(), Stream.of(address)).distinct().toList());
    }

    /**
     * Returns the claims that add the proxy's ports to the {@code http_proxies} nftables set.
     * NetworkPolicies see those ports as the Pod of an ingress controller.
     */
    List<NftElementClaim> claims(String bridgeAddress) {
        return ports.values().stream()
                .map(port ->
                        NftElementClaim.shared(
                                NftElement.of("http_proxies", bridgeAddress + " . tcp . " + port)))
                .toList();
    }
}
