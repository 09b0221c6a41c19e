package dev.kaptan.benchmarks.scheduler;

/**
 * What a round schedules.
 *
 * @param heartbeats changes of Nodes in a second
 * @param apart every how many-th Pod requires a Node without another such Pod; 0 for none
 */
record SchedulingWorkload(int nodes, int pods, int zones, int heartbeats, int apart) {

    SchedulingWorkload {
        if (apart < 0 || (apart > 0 && (pods + apart - 1) / apart > nodes)) {
            throw new IllegalArgumentException(
                    "--apart=%d leaves some of %d Pods without one of %d Nodes"
                            .formatted(apart, pods, nodes));
        }
    }

    boolean isApart(int pod) {
        return apart > 0 && pod % apart == 0;
    }

    int podsApart() {
        return apart == 0 ? 0 : (pods + apart - 1) / apart;
    }
}
