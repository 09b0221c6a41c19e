package dev.kaptan.benchmarks.scheduler;

/**
 * The workload that a round schedules.
 *
 * @param heartbeats Node updates per second
 * @param antiAffinityInterval n to give every n-th Pod anti-affinity to the other such Pods, or 0
 *     for none
 */
record SchedulingWorkload(
        int nodes, int pods, int zones, int heartbeats, int antiAffinityInterval) {

    SchedulingWorkload {
        if (antiAffinityInterval < 0
                || (antiAffinityInterval > 0
                        && (pods + antiAffinityInterval - 1) / antiAffinityInterval > nodes)) {
            throw new IllegalArgumentException(
                    "--apart=%d leaves some of %d Pods without one of %d Nodes"
                            .formatted(antiAffinityInterval, pods, nodes));
        }
    }

    boolean hasAntiAffinity(int pod) {
        return antiAffinityInterval > 0 && pod % antiAffinityInterval == 0;
    }

    int antiAffinityPods() {
        return antiAffinityInterval == 0
                ? 0
                : (pods + antiAffinityInterval - 1) / antiAffinityInterval;
    }
}
