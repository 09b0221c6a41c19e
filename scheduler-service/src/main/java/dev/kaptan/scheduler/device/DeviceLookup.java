package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.PodInfo;

/** Tells what the ResourceClaims of a Pod ask for now. */
@FunctionalInterface
public interface DeviceLookup {

    /** Of a cluster without ResourceClaims. */
    DeviceLookup NONE = pod -> DeviceRequirements.NOTHING;

    /** To be asked of Pods with ResourceClaims. */
    DeviceRequirements of(PodInfo pod);
}
