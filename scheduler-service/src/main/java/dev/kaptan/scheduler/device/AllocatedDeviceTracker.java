package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the devices in use: those allocated to ResourceClaims in the informer cache, and those
 * that this scheduler holds in memory while it writes an allocation. Thread-safe.
 */
final class AllocatedDeviceTracker implements InformerEventHandler<ResourceClaim> {

    /** The last observed state of a claim. */
    private record ObservedClaim(long version, Set<DeviceId> devices) {}

    private final Map<String, ObservedClaim> claims = new HashMap<>();

    /** For each device, the UIDs of the claims that it is allocated to, oldest first. */
    private final Map<DeviceId, Set<String>> owners = new HashMap<>();

    private final Map<String, Set<DeviceId>> held = new HashMap<>();
    private final Set<DeviceId> heldDevices = new HashSet<>();

    /**
     * Returns the devices of an allocation, except shares and those with admin access, which other
     * claims may also use.
     */
    static Set<DeviceId> exclusiveDevices(@Nullable AllocationResult allocation) {
        var devices = new HashSet<DeviceId>();
        for (var result : results(allocation)) {
            if (!Boolean.TRUE.equals(result.getAdminAccess()) && result.getShareID() == null) {
                devices.add(new DeviceId(result.getDriver(), result.getPool(), result.getDevice()));
            }
        }
        return devices;
    }

    static List<DeviceRequestAllocationResult> results(@Nullable AllocationResult allocation) {
        return allocation == null || allocation.getDevices() == null
                ? List.of()
                : allocation.getDevices().getResults();
    }

    static @Nullable AllocationResult allocation(ResourceClaim claim) {
        return claim.getStatus() == null ? null : claim.getStatus().getAllocation();
    }

    @Override
    public synchronized void added(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        var devices = exclusiveDevices(allocation(claim));
        var before = claims.put(uid, new ObservedClaim(version(claim), devices));
        if (before != null) {
            before.devices().stream()
                    .filter(device -> !devices.contains(device))
                    .forEach(device -> removeOwner(device, uid));
        }
        devices.forEach(
                device -> owners.computeIfAbsent(device, free -> new LinkedHashSet<>()).add(uid));
    }

    @Override
    public synchronized void updated(ResourceClaim before, ResourceClaim after) {
        added(after);
    }

    @Override
    public synchronized void deleted(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        var last = claims.remove(uid);
        if (last != null) {
            last.devices().forEach(device -> removeOwner(device, uid));
        }
    }

    private void removeOwner(DeviceId device, String uid) {
        owners.computeIfPresent(
                device,
                (same, uids) -> {
                    uids.remove(uid);
                    return uids.isEmpty() ? null : uids;
                });
    }

    private static long version(ResourceClaim claim) {
        return Long.parseLong(claim.getMetadata().getResourceVersion());
    }

    synchronized boolean isTaken(DeviceId device) {
        return owners.containsKey(device) || heldDevices.contains(device);
    }

    /** Returns whether an allocation is in flight for the claim with this UID. */
    synchronized boolean isHeldFor(String uid) {
        return held.containsKey(uid);
    }

    /**
     * Holds devices in memory until their allocation is written. Returns false if one is already
     * taken.
     *
     * @param devices the devices by claim UID
     */
    synchronized boolean hold(Map<String, Set<DeviceId>> devices) {
        boolean free = devices.values().stream().flatMap(Set::stream).noneMatch(this::isTaken);
        if (free && devices.keySet().stream().noneMatch(held::containsKey)) {
            held.putAll(devices);
            devices.values().forEach(heldDevices::addAll);
            return true;
        }
        return false;
    }

    /** Releases the hold after the allocation was written or abandoned. */
    synchronized void release(String uid) {
        var devices = held.remove(uid);
        if (devices != null) {
            heldDevices.removeAll(devices);
        }
    }

    /** Returns whether the informer cache has this resourceVersion of the claim or a later one. */
    synchronized boolean hasObserved(ResourceClaim written) {
        var observedClaim = claims.get(written.getMetadata().getUid());
        return observedClaim != null && observedClaim.version() >= version(written);
    }

    /**
     * Returns a device of this claim that was allocated to another claim first, or null if there is
     * none.
     */
    synchronized @Nullable String conflictingDevice(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        for (DeviceId device : exclusiveDevices(allocation(claim))) {
            var uids = owners.get(device);
            if (uids != null && !uids.iterator().next().equals(uid)) {
                return device.toString();
            }
        }
        return null;
    }
}
