package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.Resources;

/** What of one resource a Node has, and would have given away with the Pod on it. */
record ResourceUtilization(long taken, long total) {
    private static final ResourceUtilization NOTHING = new ResourceUtilization(0, 0);

    /**
     * @param assumes whether containers without requests count with a small assumed need
     */
    static ResourceUtilization of(String name, PodResourceDemand demand, NodeInfo node, boolean assumes) {
        Resources total = node.description().allocatable();
        Resources taken = node.requested();
        Resources asked = demand.requests();
        return switch (name) {
            case "cpu" ->
                    new ResourceUtilization(
                            assumes
                                    ? node.scoredCpuMillis() + demand.scoredCpuMillis()
                                    : taken.cpuMillis() + asked.cpuMillis(),
                            total.cpuMillis());
            case "memory" ->
                    new ResourceUtilization(
                            assumes
                                    ? node.scoredMemoryBytes() + demand.scoredMemoryBytes()
                                    : taken.memoryBytes() + asked.memoryBytes(),
                            total.memoryBytes());
            case "ephemeral-storage" ->
                    new ResourceUtilization(
                            taken.ephemeralBytes() + asked.ephemeralBytes(),
                            total.ephemeralBytes());
            default ->
                    asked.extended(name) == 0
                            ? NOTHING // as upstream: devices that the Pod does not use say nothing
                            : new ResourceUtilization(
                                    taken.extended(name) + asked.extended(name),
                                    total.extended(name));
        };
    }
}
