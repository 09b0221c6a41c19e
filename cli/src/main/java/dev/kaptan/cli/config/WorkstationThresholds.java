package dev.kaptan.cli.config;

/**
 * When nodes make room on a machine that is somebody's own (ADR 30). A disk that is 90 % full is
 * nothing unusual there, and upstream's thresholds would leave such a cluster without Pods.
 */
final class WorkstationThresholds {

    /** Pods go when the last gibibyte is reached, not the last tenth of the disk. */
    static final String EVICTION_HARD =
            "memory.available<100Mi,nodefs.available<1Gi,imagefs.available<1Gi";

    /** Unused images go only when Pods would have to. */
    static final int IMAGE_GC_HIGH_THRESHOLD_PERCENT = 100;

    private WorkstationThresholds() {}
}
