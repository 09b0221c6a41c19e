package dev.kaptan.standalone.config;

/**
 * Eviction and image garbage collection thresholds for a personal computer (ADR 30). A disk that is
 * 90% full is common there, and upstream's thresholds would evict all Pods.
 */
final class WorkstationEvictionThresholds {

    /** Hard eviction thresholds that evict Pods when 1 GiB of disk is left, rather than 10%. */
    static final String EVICTION_HARD =
            "memory.available<100Mi,nodefs.available<1Gi,imagefs.available<1Gi";

    /** Removes unused images when 3 GiB of disk are left, rather than 15%. */
    static final int IMAGE_GC_HIGH_THRESHOLD_PERCENT = 100;

    private WorkstationEvictionThresholds() {}
}
