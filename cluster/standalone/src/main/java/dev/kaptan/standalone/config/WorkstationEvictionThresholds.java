package dev.kaptan.standalone.config;

import dev.kaptan.standalone.datadir.DiskReserve;

/**
 * Eviction and image garbage collection thresholds for a personal computer (ADR 30). A disk that is
 * 90% full is common there, and upstream's thresholds would evict all Pods.
 */
final class WorkstationEvictionThresholds {

    /** Hard eviction thresholds that evict Pods when 1 GiB of disk is left, rather than 10%. */
    static final String EVICTION_HARD =
            "memory.available<100Mi,nodefs.available<%1$dGi,imagefs.available<%1$dGi"
                    .formatted(DiskReserve.PRESSURE_BELOW_BYTES >> 30);

    /** Removes unused images when 3 GiB of disk are left, rather than 15%. */
    static final int IMAGE_GC_HIGH_THRESHOLD_PERCENT = 100;

    private WorkstationEvictionThresholds() {}
}
