package dev.kaptan.network.proxy;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Filters a Service's {@code spec.externalIPs}. Anyone who can write a Service can set them and
 * could intercept other traffic (CVE-2020-8554).
 *
 * @param hostAddresses supplies this host's addresses; called only when needed, because it is slow
 */
record ExternalIpFilter(ProxySettings settings, Supplier<Set<String>> hostAddresses) {

    /**
     * Returns the addresses that a Service may use. Excludes non-routable addresses, the Service
     * CIDRs and the Pod CIDR, except for the host's own address in the Pod CIDR.
     */
    List<String> allowed(List<String> addresses) {
        var ofPods = new HashSet<String>();
        for (var address : addresses) {
            if (IpAddresses.isWithin(address, settings.podNetwork())) {
                ofPods.add(address);
            }
        }
        if (!ofPods.isEmpty()) {
            ofPods.removeAll(hostAddresses.get());
        }
        return addresses.stream()
                .filter(IpAddresses::isRoutableUnicast)
                .filter(address ->
                        settings.networks().stream()
                                .noneMatch(range -> IpAddresses.isWithin(address, range)))
                .filter(address -> !ofPods.contains(address))
                .toList();
    }
}
