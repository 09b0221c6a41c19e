package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Allocates the claims of one Pod, on one Node after the other. Pure; for one thread. */
final class DeviceAllocator {

    private static final String TOO_FEW = "cannot allocate all claims";

    private final List<UnallocatedClaim> claims;
    private final DeviceInventory inventory;
    private final Predicate<DeviceId> taken;
    private final DeviceSelectors selectors;
    private final DeviceSearchBudget steps = new DeviceSearchBudget();
    private final Map<NodeDescription, Optional<String>> lacks = new IdentityHashMap<>();

    /**
     * @param taken whether a claim has the device already
     */
    DeviceAllocator(
            List<UnallocatedClaim> claims,
            DeviceInventory inventory,
            Predicate<DeviceId> taken,
            DeviceSelectors selectors) {
        this.claims = List.copyOf(claims);
        this.inventory = inventory;
        this.taken = taken;
        this.selectors = selectors;
    }

    /** Why the claims get no devices there; null if they can have them. Looks there once. */
    @Nullable String lack(NodeDescription node) {
        return lacks.computeIfAbsent(node, this::look).orElse(null);
    }

    private Optional<String> look(NodeDescription node) {
        try {
            var found = choose(node);
            return Optional.empty();
        } catch (DeviceAllocationException refusal) {
            return Optional.of(String.valueOf(refusal.getMessage()));
        }
    }

    /**
     * The allocation of each claim, in their order.
     * @throws DeviceAllocationException if there are not enough devices
     */
    List<AllocationResult> allocate(NodeDescription node) {
        var choices = choose(node);
        var results = new ArrayList<AllocationResult>();
        for (int i = 0; i < claims.size(); i++) {
            results.add(AllocationResults.of(claims.get(i), choices.get(i), node.name()));
        }
        return results;
    }

    private List<List<DeviceSearch.DeviceChoice>> choose(NodeDescription node) {
        steps.nextNode();
        var choices = new DeviceSearch(claims, inventory.on(node), taken, selectors, steps).run();
        if (choices.size() < claims.size()) {
            throw new DeviceAllocationException(TOO_FEW);
        }
        return choices;
    }
}
