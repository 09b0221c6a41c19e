package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A {@code hostPort} of a running Pod. The container engine forwards the port, but does not restore
 * its rules after a firewall reload, so the service proxy adds the same mapping as a fallback.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param hostAddress null for all host addresses, or 0.0.0.0 or :: for those of one family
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

    public PodHostPort {
        hostAddress = hostAddress == null ? null : IpAddress.canonical(hostAddress);
        podAddress = IpAddress.canonical(podAddress);
        sharedAddress = IpAddresses.canonical(IpFamily.of(podAddress), sharedAddress);
    }

    /** Returns the mask of a node's Pod CIDR, as the node IPAM controller allocates it. */
    static IpAddress nodeMask(IpFamily family) {
        return IpAddress.parse(family.select("255.255.255.0", "ffff:ffff:ffff:ffff::"));
    }

    IpFamily family() {
        return IpFamily.of(podAddress);
    }

    /** Returns whether this host port receives the traffic to an address of the host. */
    boolean serves(String address, String otherProtocol, int port) {
        return port == hostPort
                && protocol.equals(otherProtocol)
                && (isEverywhere() || address.equals(hostAddress));
    }

    private boolean isEverywhere() {
        return hostAddress == null || hostAddress.equals(IpAddresses.unspecified(family()));
    }

    /**
     * Returns the nftables claims for this host port, for the table of the Pod address's family.
     */
    List<NftElementClaim> claims() {

        if (IpAddresses.canonical(family(), podAddress) == null) {
            return List.of();
        }
        var claims = new ArrayList<NftElementClaim>();
        if (isEverywhere()) {
            claims.add(claim("host_ports", ""));
        } else if (IpAddresses.canonical(family(), hostAddress) != null) {
            claims.add(claim("bound_host_ports", hostAddress + " . "));
        }
        if (sharedAddress != null) {
            var node =
                    IpAddresses.numbered(
                            family(),
                            IpAddress.parse(podAddress).number().and(nodeMask(family()).number()));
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
