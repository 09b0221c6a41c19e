package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.service.AllocationStore.Allocation;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Reconciles IP and node port allocations with the Services that exist. */
final class ServiceAllocationRepair {

    /**
     * How long an allocation without a Service is kept, because another server may still be
     * creating the Service.
     */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** The interval between repairs, as in upstream's {@code repairip}. */
    private static final Duration PERIOD = Duration.ofMinutes(3);

    private final AllocationStore addresses;
    private final AllocationStore nodePorts;
    private final Clock clock;
    private Instant last = Instant.MIN;

    ServiceAllocationRepair(AllocationStore addresses, AllocationStore nodePorts, Clock clock) {
        this.addresses = addresses;
        this.nodePorts = nodePorts;
        this.clock = clock;
    }

    /** Returns whether the repair interval has elapsed. */
    boolean isDue() {
        return last.plus(PERIOD).isBefore(clock.instant());
    }

    void repair(ServedResource services) {
        last = clock.instant();
        Map<String, String> addressOwners = new HashMap<>();
        Map<String, String> portOwners = new HashMap<>();
        for (CachedObject cached : services.cache().consistent().all(services.prefix(""))) {
            ObjectNode service = cached.tree();
            String owner = ServiceAllocations.owner(service);
            ServiceAllocations.of(service).addresses().forEach(ip -> addressOwners.put(ip, owner));
            ServiceAllocations.of(service).nodePorts().forEach(port -> portOwners.put(port, owner));
        }
        repair(addresses, addressOwners);
        repair(nodePorts, portOwners);
    }

    private void repair(AllocationStore allocationStore, Map<String, String> owners) {
        Map<String, String> missing = new HashMap<>(owners);
        for (Allocation allocation : allocationStore.all()) {
            boolean held = allocation.owner().equals(owners.get(allocation.value()));
            if (held) {
                missing.remove(allocation.value());
            } else if (isPastGracePeriod(allocation)) {
                allocationStore.release(allocation);
            }
        }
        ConcurrentForEach.forEach(
                missing.entrySet(),
                each -> allocationStore.allocate(each.getKey(), each.getValue()));
    }

    private boolean isPastGracePeriod(Allocation allocation) {
        return Instant.parse(allocation.since()).plus(GRACE).isBefore(clock.instant());
    }
}
