package dev.kaptan.controller.loadbalancer;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Decides which load balancer IP each Service gets. Reads only a snapshot, never the API. */
final class LoadBalancerIpAllocator {

    /** The action for one Service. */
    sealed interface Allocation {

        /** The Service is up to date, or another controller manages it. */
        record NoChange() implements Allocation {}

        record Assign(List<String> addresses) implements Allocation {}

        record Release() implements Allocation {}

        /** Another controller has given the Service this IP or host name. */
        record Yield(String address) implements Allocation {}

        /** No suitable IP is available; the reason is shown to the user. */
        record Reject(String reason) implements Allocation {}
    }

    private final List<IpPrefix> ranges;

    LoadBalancerIpAllocator(List<IpPrefix> ranges) {
        this.ranges = ranges;
    }

    /**
     * Decides whether to assign, keep or release a Service's load balancer IP.
     *
     * @param recentlyAssigned the recently assigned IPs by Service UID, which {@code all} may not
     *     show yet
     */
    Allocation plan(
            Service service, Collection<Service> all, Map<String, List<String>> recentlyAssigned) {
        var current = assignedAddresses(service);
        if (service.getSpec().getLoadBalancerClass() != null) {
            return new Allocation.NoChange(); // It selects another controller (KEP-1959).
        }
        if (!needsAddress(service)) {
            return current.isEmpty() ? new Allocation.NoChange() : new Allocation.Release();
        }
        // A backup of a cluster in a container has the loopback address, at which it published the
        // ports.
        if (current.isEmpty()
                && !ingress(service).stream().allMatch(each -> "127.0.0.1".equals(each.getIp()))) {
            var other = ingress(service).getFirst();
            return new Allocation.Yield(
                    String.valueOf(other.getIp() == null ? other.getHostname() : other.getIp()));
        }
        var desired =
                IpAddress.canonical(
                        Objects.requireNonNullElse(service.getSpec().getLoadBalancerIP(), ""));
        var own = rangesOf(service);
        if (own.isEmpty()) {
            return new Allocation.Reject(
                    "there is no range for " + service.getSpec().getIpFamilies());
        }
        if (current.stream()
                        .map(IpFamily::of)
                        .toList()
                        .equals(own.stream().map(IpPrefix::family).toList())
                && (desired.isEmpty() || current.contains(desired))) {
            return new Allocation.NoChange();
        }
        return choose(own, desired, current, addressesInUse(service, all, recentlyAssigned));
    }

    /** Returns the ranges of a Service's IP families, in its order. */
    private List<IpPrefix> rangesOf(Service service) {
        var families = service.getSpec().getIpFamilies();
        return families.isEmpty()
                ? List.of(ranges.getFirst())
                : families.stream()
                        .map(IpFamily::named)
                        .flatMap(family -> ranges.stream().filter(each -> each.family() == family))
                        .toList();
    }

    static boolean needsAddress(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType())
                && service.getMetadata().getDeletionTimestamp() == null;
    }

    /** Takes from each range the desired address, or else the current one, or else a free one. */
    private static Allocation choose(
            List<IpPrefix> own, String desired, List<String> current, Set<String> taken) {
        if (!desired.isEmpty() && own.stream().noneMatch(range -> contains(range, desired))) {
            return new Allocation.Reject(
                    desired
                            + " is not in the range "
                            + own.stream()
                                    .map(IpPrefix::toString)
                                    .collect(Collectors.joining(" or ")));
        }
        if (taken.contains(desired)) {
            return new Allocation.Reject(desired + " belongs to another Service");
        }
        var chosen = new ArrayList<String>();
        for (var range : own) {
            var address =
                    Stream.concat(Stream.of(desired), current.stream())
                            .filter(each -> contains(range, each))
                            .findFirst()
                            .or(() ->
                                    addresses(range)
                                            .filter(each -> !taken.contains(each))
                                            .findFirst());
            if (address.isEmpty()) {
                return new Allocation.Reject("no address in " + range + " is free");
            }
            chosen.add(address.get());
        }
        return new Allocation.Assign(chosen);
    }

    private Set<String> addressesInUse(
            Service besides, Collection<Service> all, Map<String, List<String>> recentlyAssigned) {
        var taken = new HashSet<String>();
        recentlyAssigned.forEach((uid, addresses) -> {
            if (!uid.equals(besides.getMetadata().getUid())) {
                taken.addAll(addresses);
            }
        });
        for (var service : all) {
            if (!service.getMetadata().getUid().equals(besides.getMetadata().getUid())) {
                taken.addAll(assignedAddresses(service));
            }
        }
        return taken;
    }

    /** Returns the Service's load balancer IPs that are in this allocator's ranges. */
    List<String> assignedAddresses(Service service) {
        return ingress(service).stream()
                .map(LoadBalancerIngress::getIp)
                .filter(address ->
                        address != null
                                && ranges.stream().anyMatch(range -> contains(range, address)))
                .toList();
    }

    private static List<LoadBalancerIngress> ingress(Service service) {
        var status = service.getStatus();
        return status == null || status.getLoadBalancer() == null
                ? List.of()
                : status.getLoadBalancer().getIngress();
    }

    private static boolean contains(IpPrefix range, String address) {
        var parsed = IpAddress.parseOrNull(address);
        return parsed != null && range.contains(parsed);
    }

    /**
     * Returns all IPs except the first and the last, which some systems reserve as network and
     * broadcast addresses.
     */
    private static Stream<String> addresses(IpPrefix range) {
        long size = 1L << Math.min(range.address().bits() - range.prefix(), Integer.SIZE);
        return LongStream.range(1, size - 1).mapToObj(i -> range.at(i).toString());
    }
}
