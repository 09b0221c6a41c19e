package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes allocations for one Pod's ResourceClaims, one Node at a time. Has no side effects and is
 * not thread-safe.
 */
final class DeviceAllocator {

    private static final String CANNOT_ALLOCATE = "cannot allocate all claims";

    private final List<UnallocatedClaim> claims;
    private final DeviceInventory inventory;
    private final DeviceUsage usage;
    private final DeviceSelectorEvaluator selectors;
    private final DeviceSearchBudget searchBudget = new DeviceSearchBudget();
    private final Map<NodeDescription, Optional<String>> failureReasons = new IdentityHashMap<>();

    /**
     * Creates an allocator for a Pod's claims.
     *
     * @param usage what is already allocated
     */
    DeviceAllocator(
            List<UnallocatedClaim> claims,
            DeviceInventory inventory,
            DeviceUsage usage,
            DeviceSelectorEvaluator selectors) {
        this.claims = List.copyOf(claims);
        this.inventory = inventory;
        this.usage = usage;
        this.selectors = selectors;
    }

    /**
     * Returns why the claims cannot be allocated on the Node, or null if they can. The result is
     * cached per Node.
     */
    @Nullable String failureReason(NodeDescription node) {
        return failureReasons.computeIfAbsent(node, this::tryAllocate).orElse(null);
    }

    private Optional<String> tryAllocate(NodeDescription node) {
        try {
            var found = choose(node);
            return Optional.empty();
        } catch (DeviceAllocationException allocationException) {
            return Optional.of(String.valueOf(allocationException.getMessage()));
        }
    }

    /**
     * Returns the allocation of each claim, in claim order.
     *
     * @throws DeviceAllocationException if there are not enough devices
     */
    List<AllocationResult> allocate(NodeDescription node) {
        var choices = choose(node);
        var results = new ArrayList<AllocationResult>();
        for (int i = 0; i < claims.size(); i++) {
            results.add(AllocationResultFactory.of(claims.get(i), choices.get(i), node.name()));
        }
        return results;
    }

    private List<List<DeviceSearch.DeviceChoice>> choose(NodeDescription node) {
        searchBudget.nextNode();
        var choices =
                new DeviceSearch(claims, inventory.on(node), usage, selectors, searchBudget).run();
        if (choices.size() < claims.size()) {
            throw new DeviceAllocationException(CANNOT_ALLOCATE);
        }
        return choices;
    }
}
