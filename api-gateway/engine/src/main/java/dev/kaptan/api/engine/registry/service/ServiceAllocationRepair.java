package dev.kaptan.api.engine.registry.service;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.service.AllocationStore.Allocation;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Brings claims back to what Services say. */
final class ServiceAllocationRepair {

    /** A claim without its Service may belong to a creation that is under way elsewhere. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** As often as upstream's {@code repairip}. */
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

    /** Whether some time has passed since the last repair. */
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

    private void repair(AllocationStore claims, Map<String, String> owners) {
        Map<String, String> missing = new HashMap<>(owners);
        for (Allocation claim : claims.all()) {
            boolean held = claim.owner().equals(owners.get(claim.thing()));
            if (held) {
                missing.remove(claim.thing());
            } else if (old(claim)) {
                claims.release(claim);
            }
        }
        ConcurrentForEach.forEach(missing.entrySet(), each -> claims.take(each.getKey(), each.getValue()));
    }

    private boolean old(Allocation claim) {
        return Instant.parse(claim.since()).plus(GRACE).isBefore(clock.instant());
    }
}
