package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.PodInfo;

/** Resolves the current requirements of a Pod's ResourceClaims. */
@FunctionalInterface
public interface DeviceLookup {

    /** The lookup for a cluster without ResourceClaims. */
    DeviceLookup NONE = pod -> DeviceRequirements.NONE;

    /** Returns the requirements of a Pod that has ResourceClaims. */
    DeviceRequirements of(PodInfo pod);
}
