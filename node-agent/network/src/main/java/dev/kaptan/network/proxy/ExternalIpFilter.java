package dev.kaptan.network.proxy;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Judges the addresses that users write into Services ({@code spec.externalIPs}). Everybody who may
 * write a Service chooses them, and would get the packets of others (CVE-2020-8554).
 *
 * @param own the addresses of this machine, which the system takes up to a millisecond to tell
 */
record ExternalIpFilter(ProxySettings settings, Supplier<Set<String>> own) {

    /**
     * Leaves out addresses of Services and Pods, which the cluster gives, and those that lead to no
     * other machine, such as 127.0.0.1. A machine has an address among its Pods, which Services may
     * have as any other address of a node.
     */
    List<String> free(List<String> addresses) {
        var ofPods = new HashSet<String>();
        for (var address : addresses) {
            if (Ipv4Addresses.isWithin(address, settings.podNetwork())) {
                ofPods.add(address);
            }
        }
        if (!ofPods.isEmpty()) {
            ofPods.removeAll(own.get());
        }
        return addresses.stream()
                .filter(Ipv4Addresses::isOrdinary)
                .filter(address ->
                        settings.networks().stream()
                                .noneMatch(range -> Ipv4Addresses.isWithin(address, range)))
                .filter(address -> !ofPods.contains(address))
                .toList();
    }
}
