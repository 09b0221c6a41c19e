package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.PodInfo;

import java.util.Set;

/** Tells what the claims of a Pod ask for now. */
@FunctionalInterface
public interface VolumeLookup {

    /** Of a cluster without claims. */
    VolumeLookup NONE = pod -> VolumeRequirements.NOTHING;

    /** To be asked of Pods with claims; takes microseconds. */
    VolumeRequirements of(PodInfo pod);

    /** The claims of a Pod that no other Pod may use at the same time. */
    default Set<String> exclusive(PodInfo pod) {
        return Set.of();
    }
}
