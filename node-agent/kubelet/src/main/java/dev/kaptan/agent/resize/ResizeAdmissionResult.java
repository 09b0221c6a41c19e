package dev.kaptan.agent.resize;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

/** The result of checking whether a Pod's resize fits on the node. Messages match upstream's. */
sealed interface ResizeAdmissionResult {

    record Accepted() implements ResizeAdmissionResult {}

    /**
     * The resize does not fit.
     *
     * @param reason {@code Deferred} if it may fit later, {@code Infeasible} if it never will
     */
    record Rejected(String reason, String message) implements ResizeAdmissionResult {}

    /**
     * Checks whether a resize fits. A resource that does not grow always fits.
     *
     * @param allocated the Pod's allocated resources
     * @param used the resources of all other Pods
     */
    static ResizeAdmissionResult of(
            ComputeResourceAmounts requested,
            ComputeResourceAmounts allocated,
            ComputeResourceAmounts used,
            ComputeResourceAmounts allocatable) {
        boolean moreCpu = requested.cpuMillis() > allocated.cpuMillis();
        boolean moreMemory = requested.memoryBytes() > allocated.memoryBytes();
        if (moreMemory && requested.memoryBytes() > allocatable.memoryBytes()) {
            return infeasible("memory", requested.memoryBytes(), allocatable.memoryBytes());
        }
        if (moreCpu && requested.cpuMillis() > allocatable.cpuMillis()) {
            return infeasible("cpu", requested.cpuMillis(), allocatable.cpuMillis());
        }
        if (moreCpu && requested.cpuMillis() + used.cpuMillis() > allocatable.cpuMillis()) {
            return deferred(
                    "cpu", requested.cpuMillis(), used.cpuMillis(), allocatable.cpuMillis());
        }
        if (moreMemory
                && requested.memoryBytes() + used.memoryBytes() > allocatable.memoryBytes()) {
            return deferred(
                    "memory",
                    requested.memoryBytes(),
                    used.memoryBytes(),
                    allocatable.memoryBytes());
        }
        return new Accepted();
    }

    private static Rejected infeasible(String resource, long requested, long capacity) {
        return new Rejected(
                "Infeasible",
                "Node didn't have enough capacity: %s, requested: %d, capacity: %d"
                        .formatted(resource, requested, capacity));
    }

    private static Rejected deferred(String resource, long requested, long used, long capacity) {
        return new Rejected(
                "Deferred",
                "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                        .formatted(resource, requested, used, capacity));
    }
}
