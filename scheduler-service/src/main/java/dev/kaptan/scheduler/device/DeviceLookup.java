package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.CachedPod;

import java.util.Set;

/** Resolves the current requirements of a Pod's ResourceClaims. */
@FunctionalInterface
public interface DeviceLookup {

    /** The lookup for a cluster without ResourceClaims. */
    DeviceLookup NONE = pod -> DeviceRequirements.NONE;

    /** Returns the requirements of a Pod that has ResourceClaims or extended resources. */
    DeviceRequirements of(CachedPod pod);

    /**
     * Returns the Pod's extended resources that DRA devices provide on Nodes that do not advertise
     * them.
     */
    default Set<String> extendedResourcesOf(CachedPod pod) {
        return Set.of();
    }
}
