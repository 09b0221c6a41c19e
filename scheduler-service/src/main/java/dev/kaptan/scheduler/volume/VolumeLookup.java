package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.CachedPod;

import java.util.Set;

/** Resolves the current requirements of a Pod's PersistentVolumeClaims. */
@FunctionalInterface
public interface VolumeLookup {

    /** The lookup for a cluster without PersistentVolumeClaims: no Pod has volume requirements. */
    VolumeLookup NONE = pod -> VolumeRequirements.NONE;

    /** Returns the volume requirements of a Pod that has claims. */
    VolumeRequirements of(CachedPod pod);

    /** Returns the names of the Pod's {@code ReadWriteOncePod} claims. */
    default Set<String> exclusiveClaims(CachedPod pod) {
        return Set.of();
    }
}
