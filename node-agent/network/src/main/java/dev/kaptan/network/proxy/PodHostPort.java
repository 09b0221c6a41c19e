package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A {@code hostPort} of a running Pod. The container engine forwards the port, but does not restore
 * its rules after a firewall reload, so the service proxy adds the same mapping as a fallback.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param hostAddress null or 0.0.0.0 for all host addresses
 * @param sharedAddress the node's address if other nodes on this host have it too, or else null.
 *     The port is served there as well; a client whose own node has the port gets that node's
 */
public record PodHostPort(
        String protocol,
        @Nullable String hostAddress,
        int hostPort,
        String podAddress,
        int podPort,
        @Nullable String sharedAddress) {

    /** The mask of a node's Pod CIDR, as the node IPAM controller allocates it. */
    static final String NODE_MASK = "255.255.255.0";

    /** Returns whether this host port receives the traffic to an address of the host. */
    boolean serves(String address, String otherProtocol, int port) {
        return port == hostPort
                && protocol.equals(otherProtocol)
                && (isEverywhere() || address.equals(hostAddress));
    }

    private boolean isEverywhere() {
        return hostAddress == null || hostAddress.equals("0.0.0.0");
    }

    /** Returns the nftables claims for this host port; none for IPv6 addresses. */
    List<NftElementClaim> claims() {

        if (!Ipv4Addresses.isAddress(podAddress)
                || (hostAddress != null && !Ipv4Addresses.isAddress(hostAddress))) {
            return List.of();
        }
        var claims = new ArrayList<NftElementClaim>();
        claims.add(
                isEverywhere()
                        ? claim("host_ports", "")
                        : claim("bound_host_ports", hostAddress + " . "));
        if (sharedAddress != null && Ipv4Addresses.isAddress(sharedAddress)) {
            var node =
                    Ipv4Addresses.text(
                            Ipv4Addresses.number(podAddress) & Ipv4Addresses.number(NODE_MASK));
            claims.add(claim("own_node_host_ports", node + " . " + sharedAddress + " . "));
            claims.add(claim("bound_host_ports", sharedAddress + " . "));
        }
        claims.add(
                NftElementClaim.shared(NftElement.of("hairpin", podAddress + " . " + podAddress)));
        return claims;
    }

    private NftElementClaim claim(String map, String keyPrefix) {
        var element =
                new NftElement(
                        map, keyPrefix + protocol + " . " + hostPort, podAddress + " . " + podPort);
        return new NftElementClaim(map + " " + element.key(), List.of(element), Set.of());
    }
}
