package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * A {@code hostPort} of a running Pod. The container engine forwards the port, but does not restore
 * its rules after a firewall reload, so the service proxy adds the same mapping as a fallback.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param hostAddress null or 0.0.0.0 for all host addresses
 */
public record PodHostPort(
        String protocol,
        @Nullable String hostAddress,
        int hostPort,
        String podAddress,
        int podPort) {

    /** Returns the nftables claims for this host port; none for IPv6 addresses. */
    List<NftElementClaim> claims() {
        boolean everywhere = hostAddress == null || hostAddress.equals("0.0.0.0");
        if (!Ipv4Addresses.isAddress(podAddress)
                || (hostAddress != null && !Ipv4Addresses.isAddress(hostAddress))) {
            return List.of();
        }
        var element =
                new NftElement(
                        everywhere ? "host_ports" : "bound_host_ports",
                        (everywhere ? "" : hostAddress + " . ") + protocol + " . " + hostPort,
                        podAddress + " . " + podPort);
        return List.of(
                new NftElementClaim(
                        element.set() + " " + element.key(), List.of(element), Set.of()),
                NftElementClaim.shared(NftElement.of("hairpin", podAddress + " . " + podAddress)));
    }
}
