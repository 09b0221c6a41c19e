package dev.kaptan.scheduler.device;

import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which devices are given away: those of allocated claims as the mirror shows them, and those that
 * this scheduler holds for claims that it has not, or has just, written. Safe for use by several
 * threads.
 */
final class AllocatedDevices implements InformerEventHandler<ResourceClaim> {

    /** A claim as it was last seen. */
    private record ObservedClaim(long version, Set<DeviceId> devices) {}

    private final Map<String, ObservedClaim> claims = new HashMap<>();

    /** The uids of the claims that have a device, in the order in which they got it. */
    private final Map<DeviceId, Set<String>> owners = new HashMap<>();

    private final Map<String, Set<DeviceId>> held = new HashMap<>();
    private final Set<DeviceId> heldDevices = new HashSet<>();

    /** The devices that nobody else may have; administrators' access counts for nothing. */
    static Set<DeviceId> exclusive(@Nullable AllocationResult allocation) {
        var devices = new HashSet<DeviceId>();
        if (allocation != null && allocation.getDevices() != null) {
            for (var result : allocation.getDevices().getResults()) {
                if (!Boolean.TRUE.equals(result.getAdminAccess())) {
                    devices.add(
                            new DeviceId(result.getDriver(), result.getPool(), result.getDevice()));
                }
            }
        }
        return devices;
    }

    static @Nullable AllocationResult allocation(ResourceClaim claim) {
        return claim.getStatus() == null ? null : claim.getStatus().getAllocation();
    }

    @Override
    public synchronized void added(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        var devices = exclusive(allocation(claim));
        var before = claims.put(uid, new ObservedClaim(version(claim), devices));
        if (before != null) {
            before.devices().stream()
                    .filter(device -> !devices.contains(device))
                    .forEach(device -> disown(device, uid));
        }
        devices.forEach(
                device -> owners.computeIfAbsent(device, free -> new LinkedHashSet<>()).add(uid));
    }

    /** A claim may have been replaced by a namesake while the connection was lost. */
    @Override
    public synchronized void updated(ResourceClaim before, ResourceClaim after) {
        if (!before.getMetadata().getUid().equals(after.getMetadata().getUid())) {
            deleted(before);
        }
        added(after);
    }

    @Override
    public synchronized void deleted(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        var last = claims.remove(uid);
        if (last != null) {
            last.devices().forEach(device -> disown(device, uid));
        }
    }

    private void disown(DeviceId device, String uid) {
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

    /** Whether the claim of that uid gets devices at the moment. */
    synchronized boolean isHeldFor(String uid) {
        return held.containsKey(uid);
    }

    /** Keeps devices for claims, by their uids; false if one of them is taken by now. */
    synchronized boolean hold(Map<String, Set<DeviceId>> devices) {
        boolean free = devices.values().stream().flatMap(Set::stream).noneMatch(this::isTaken);
        if (free && devices.keySet().stream().noneMatch(held::containsKey)) {
            held.putAll(devices);
            devices.values().forEach(heldDevices::addAll);
            return true;
        }
        return false;
    }

    /** The claim has its devices, or does not get them. */
    synchronized void release(String uid) {
        var devices = held.remove(uid);
        if (devices != null) {
            heldDevices.removeAll(devices);
        }
    }

    /** Whether the mirror shows that version of a claim, or what came after it. */
    synchronized boolean shows(ResourceClaim written) {
        var seen = claims.get(written.getMetadata().getUid());
        return seen != null && seen.version() >= version(written);
    }

    /**
     * A device of the claim that another claim got before, from another scheduler; null where there
     * is none.
     */
    synchronized @Nullable String contested(ResourceClaim claim) {
        String uid = claim.getMetadata().getUid();
        for (DeviceId device : exclusive(allocation(claim))) {
            var uids = owners.get(device);
            if (uids != null && !uids.iterator().next().equals(uid)) {
                return device.toString();
            }
        }
        return null;
    }
}
