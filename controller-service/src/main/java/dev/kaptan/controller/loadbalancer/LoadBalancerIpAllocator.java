package dev.kaptan.controller.loadbalancer;

import dev.kaptan.controller.nodeipam.CidrBlock;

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

/** Plans which Service has which address. Pure: reads the snapshot, never the API. */
final class LoadBalancerIpAllocator {

    private static final int HOST_BITS = 32;

    /** What is to be done for one Service. */
    sealed interface Allocation {

        /** It is as it should be, or somebody else's business. */
        record NoChange() implements Allocation {}

        record Assign(String address) implements Allocation {}

        record Release() implements Allocation {}

        /** An address is wanted that cannot be had; the reason is for the user. */
        record Reject(String reason) implements Allocation {}
    }

    private final CidrBlock range;

    LoadBalancerIpAllocator(CidrBlock range) {
        this.range = range;
    }

    /**
     * @param given addresses that Services got a moment ago, by uid: {@code all} may lag behind
     */
    Allocation plan(Service service, Collection<Service> all, Map<String, String> given) {
        var current = ownAddress(service);
        if (!isOurs(service)) {
            return current == null ? new Allocation.NoChange() : new Allocation.Release();
        }
        var wanted = service.getSpec().getLoadBalancerIP();
        if (current != null && (wanted == null || wanted.isEmpty() || wanted.equals(current))) {
            return new Allocation.NoChange();
        }
        return choose(wanted, taken(service, all, given));
    }

    /** A class names another controller (KEP-1959). */
    private static boolean isOurs(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType())
                && service.getSpec().getLoadBalancerClass() == null
                && service.getMetadata().getDeletionTimestamp() == null;
    }

    private Allocation choose(@Nullable String wanted, Set<String> taken) {
        if (wanted == null || wanted.isEmpty()) {
            return addresses()
                    .filter(address -> !taken.contains(address))
                    .findFirst()
                    .<Allocation>map(Allocation.Assign::new)
                    .orElseGet(() -> new Allocation.Reject("no address of " + range + " is free"));
        }
        if (!contains(wanted)) {
            return new Allocation.Reject(wanted + " is no address of " + range);
        }
        return taken.contains(wanted)
                ? new Allocation.Reject(wanted + " belongs to another Service")
                : new Allocation.Assign(wanted);
    }

    private Set<String> taken(Service besides, Collection<Service> all, Map<String, String> given) {
        var taken = new HashSet<String>();
        given.forEach((uid, address) -> {
            if (!uid.equals(besides.getMetadata().getUid())) {
                taken.add(address);
            }
        });
        for (var service : all) {
            var address = ownAddress(service);
            if (address != null
                    && !service.getMetadata().getUid().equals(besides.getMetadata().getUid())) {
                taken.add(address);
            }
        }
        return taken;
    }

    /** An address of the range that the Service has; those of others are not touched. */
    @Nullable String ownAddress(Service service) {
        var status = service.getStatus();
        List<LoadBalancerIngress> ingress =
                status == null || status.getLoadBalancer() == null
                        ? List.of()
                        : status.getLoadBalancer().getIngress();
        return ingress.stream()
                .map(LoadBalancerIngress::getIp)
                .filter(address -> address != null && contains(address))
                .findFirst()
                .orElse(null);
    }

    private boolean contains(String address) {
        try {
            var host = CidrBlock.parse(address + "/" + HOST_BITS);
            return new CidrBlock(host.base(), range.prefix()).equals(range);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** All but the first and the last, which some systems treat as the network's own. */
    private Stream<String> addresses() {
        int size = 1 << (HOST_BITS - range.prefix());
        return IntStream.range(1, size - 1)
                .mapToObj(i -> new CidrBlock(range.base() + i, HOST_BITS).toString())
                .map(text -> text.substring(0, text.indexOf('/')));
    }
}
