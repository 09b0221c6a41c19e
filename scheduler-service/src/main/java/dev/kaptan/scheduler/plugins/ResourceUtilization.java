package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.PodResourceDemand;

/** A Node's allocatable amount of one resource, and the amount requested once the Pod is added. */
record ResourceUtilization(long taken, long total) {
    private static final ResourceUtilization NOTHING = new ResourceUtilization(0, 0);

    /**
     * Computes the utilization of one resource.
     *
     * @param useDefaultRequests whether containers without requests count as 100m CPU and 200 MB
     */
    static ResourceUtilization of(
            String name, PodResourceDemand demand, CachedNode node, boolean useDefaultRequests) {
        ComputeResourceAmounts total = node.description().allocatable();
        ComputeResourceAmounts taken = node.requested();
        ComputeResourceAmounts requested = demand.requests();
        return switch (name) {
            case "cpu" ->
                    new ResourceUtilization(
                            useDefaultRequests
                                    ? node.scoredCpuMillis() + demand.scoredCpuMillis()
                                    : taken.cpuMillis() + requested.cpuMillis(),
                            total.cpuMillis());
            case "memory" ->
                    new ResourceUtilization(
                            useDefaultRequests
                                    ? node.scoredMemoryBytes() + demand.scoredMemoryBytes()
                                    : taken.memoryBytes() + requested.memoryBytes(),
                            total.memoryBytes());
            case "ephemeral-storage" ->
                    new ResourceUtilization(
                            taken.ephemeralBytes() + requested.ephemeralBytes(),
                            total.ephemeralBytes());
            // As upstream, skip extended resources that the Pod does not request.
            default ->
                    requested.extended(name) == 0
                            ? NOTHING
                            : new ResourceUtilization(
                                    taken.extended(name) + requested.extended(name),
                                    total.extended(name));
        };
    }
}
