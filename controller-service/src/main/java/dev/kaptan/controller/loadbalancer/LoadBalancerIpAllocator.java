package dev.kaptan.controller.loadbalancer;

import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which load balancer IP each Service gets. Reads only a snapshot, never the API. */
final class LoadBalancerIpAllocator {

    /** The action for one Service. */
    sealed interface Allocation {

        /** The Service is up to date, or another controller manages it. */
        record NoChange() implements Allocation {}

        record Assign(String address) implements Allocation {}

        record Release() implements Allocation {}

        /** Another controller has given the Service this IP or host name. */
        record Yield(String address) implements Allocation {}

        /** No suitable IP is available; the reason is shown to the user. */
        record Reject(String reason) implements Allocation {}
    }

    private final Ipv4Cidr range;

    LoadBalancerIpAllocator(Ipv4Cidr range) {
        this.range = range;
    }

    /**
     * Decides whether to assign, keep or release a Service's load balancer IP.
     *
     * @param recentlyAssigned the recently assigned IPs by Service UID, which {@code all} may not
     *     show yet
     */
    Allocation plan(
            Service service, Collection<Service> all, Map<String, String> recentlyAssigned) {
        var current = assignedAddress(service);
        if (service.getSpec().getLoadBalancerClass() != null) {
            return new Allocation.NoChange(); // It selects another controller (KEP-1959).
        }
        if (!needsAddress(service)) {
            return current == null ? new Allocation.NoChange() : new Allocation.Release();
        }
        // A backup of a cluster in a container has the loopback address, at which it published the
        // ports.
        if (current == null
                && !ingress(service).stream().allMatch(each -> "127.0.0.1".equals(each.getIp()))) {
            var other = ingress(service).getFirst();
            return new Allocation.Yield(
                    String.valueOf(other.getIp() == null ? other.getHostname() : other.getIp()));
        }
        var desired = service.getSpec().getLoadBalancerIP();
        if (current != null && (desired == null || desired.isEmpty() || desired.equals(current))) {
            return new Allocation.NoChange();
        }
        return choose(desired, addressesInUse(service, all, recentlyAssigned));
    }

    static boolean needsAddress(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType())
                && service.getMetadata().getDeletionTimestamp() == null;
    }

    private Allocation choose(@Nullable String desired, Set<String> taken) {
        if (desired == null || desired.isEmpty()) {
            return addresses()
                    .filter(address -> !taken.contains(address))
                    .findFirst()
                    .<Allocation>map(Allocation.Assign::new)
                    .orElseGet(() -> new Allocation.Reject("no address in " + range + " is free"));
        }
        if (!contains(desired)) {
            return new Allocation.Reject(desired + " is not in the range " + range);
        }
        return taken.contains(desired)
                ? new Allocation.Reject(desired + " belongs to another Service")
                : new Allocation.Assign(desired);
    }

    private Set<String> addressesInUse(
            Service besides, Collection<Service> all, Map<String, String> recentlyAssigned) {
        var taken = new HashSet<String>();
        recentlyAssigned.forEach((uid, address) -> {
            if (!uid.equals(besides.getMetadata().getUid())) {
                taken.add(address);
            }
        });
        for (var service : all) {
            var address = assignedAddress(service);
            if (address != null
                    && !service.getMetadata().getUid().equals(besides.getMetadata().getUid())) {
                taken.add(address);
            }
        }
        return taken;
    }

    /** Returns the Service's load balancer IP, or null if it has none in this allocator's range. */
    @Nullable String assignedAddress(Service service) {
        return ingress(service).stream()
                .map(LoadBalancerIngress::getIp)
                .filter(address -> address != null && contains(address))
                .findFirst()
                .orElse(null);
    }

    private static List<LoadBalancerIngress> ingress(Service service) {
        var status = service.getStatus();
        return status == null || status.getLoadBalancer() == null
                ? List.of()
                : status.getLoadBalancer().getIngress();
    }

    private boolean contains(String address) {
        try {
            return range.contains(Ipv4Address.parse(address));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns all IPs except the first and the last, which some systems reserve as network and
     * broadcast addresses.
     */
    private Stream<String> addresses() {
        return IntStream.range(1, range.size() - 1).mapToObj(i -> range.first().plus(i).toString());
    }
}
