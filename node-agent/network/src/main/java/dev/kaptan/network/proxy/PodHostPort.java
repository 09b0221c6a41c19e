package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * A {@code hostPort} of a running Pod. The container engine forwards it with rules of its own,
 * which it does not write again after a firewall reload. The table has the same mapping as a
 * fallback.
 *
 * @param protocol {@code tcp}, {@code udp} or {@code sctp}
 * @param hostAddress null or 0.0.0.0 for all addresses of the host
 */
public record PodHostPort(
        String protocol,
        @Nullable String hostAddress,
        int hostPort,
        String podAddress,
        int podPort) {

    /** None for IPv6 addresses. */
    List<RuleClaim> claims() {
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
                new RuleClaim(element.set() + " " + element.key(), List.of(element), Set.of()),
                RuleClaim.shared(NftElement.of("hairpin", podAddress + " . " + podAddress)));
    }
}
