package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks how much capacity the shares of devices consume (KEP-5075), in the informer cache and in
 * the allocations that this scheduler is writing. Thread-safe.
 */
final class SharedCapacityTracker implements InformerEventHandler<ResourceClaim> {

    /** A claim's allocation, as it was observed or as it is held. */
    private record Source(String uid, boolean held) {}

    private final Map<Source, Map<DeviceId, Map<String, Quantity>>> bySource = new HashMap<>();
    private final Map<DeviceId, Map<Source, Map<String, Quantity>>> byDevice = new HashMap<>();

    @Override
    public void added(ResourceClaim claim) {
        set(
                new Source(claim.getMetadata().getUid(), false),
                AllocatedDeviceTracker.allocation(claim));
    }

    @Override
    public void updated(ResourceClaim before, ResourceClaim after) {
        added(after);
    }

    @Override
    public void deleted(ResourceClaim claim) {
        set(new Source(claim.getMetadata().getUid(), false), null);
    }

    /** Counts an allocation until {@link #release}. */
    void hold(String uid, AllocationResult allocation) {
        set(new Source(uid, true), allocation);
    }

    void release(String uid) {
        set(new Source(uid, true), null);
    }

    /** Returns the consumed capacities of a device, or null if it has no shares. */
    synchronized @Nullable Map<String, Quantity> consumed(DeviceId device) {
        var shares = byDevice.get(device);
        if (shares == null) {
            return null;
        }
        var total = new HashMap<String, Quantity>();
        shares.forEach((source, amounts) -> {
            if (!source.held() || !shares.containsKey(new Source(source.uid(), false))) {
                amounts.forEach((name, amount) -> total.merge(name, amount, Quantity::plus));
            }
        });
        return total;
    }

    private synchronized void set(Source source, @Nullable AllocationResult allocation) {
        for (DeviceId device : bySource.getOrDefault(source, Map.of()).keySet()) {
            byDevice.computeIfPresent(
                    device,
                    (same, shares) -> {
                        shares.remove(source);
                        return shares.isEmpty() ? null : shares;
                    });
        }
        var shares = sharesOf(allocation);
        bySource.compute(source, (same, old) -> shares.isEmpty() ? null : shares);
        shares.forEach((device, amounts) ->
                byDevice.computeIfAbsent(device, free -> new HashMap<>()).put(source, amounts));
    }

    private static Map<DeviceId, Map<String, Quantity>> sharesOf(
            @Nullable AllocationResult allocation) {
        var shares = new HashMap<DeviceId, Map<String, Quantity>>();
        for (var result : AllocatedDeviceTracker.results(allocation)) {
            if (result.getShareID() != null && !Boolean.TRUE.equals(result.getAdminAccess())) {
                var amounts =
                        shares.computeIfAbsent(
                                new DeviceId(
                                        result.getDriver(), result.getPool(), result.getDevice()),
                                first -> new HashMap<>());
                result.getConsumedCapacity()
                        .forEach((name, amount) ->
                                amounts.merge(
                                        name, Quantity.parse(amount.toString()), Quantity::plus));
            }
        }
        return shares;
    }
}
