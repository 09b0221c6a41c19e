package dev.kaptan.agent.resize;

import dev.kaptan.agent.spec.ResourceAmounts;

/** Whether a Pod may have the size that it asks for. Pure; in upstream's words. */
sealed interface ResizeAdmission {

    record Accepted() implements ResizeAdmission {}

    /**
     * @param reason {@code Deferred}: it may fit later; {@code Infeasible}: it never will
     */
    record Rejected(String reason, String message) implements ResizeAdmission {}

    /**
     * What does not grow always fits.
     *
     * @param has what the Pod was given
     * @param used by all other Pods
     */
    static ResizeAdmission of(ResourceAmounts wants, ResourceAmounts has, ResourceAmounts used, ResourceAmounts allocatable) {
        boolean moreCpu = wants.cpuMillis() > has.cpuMillis();
        boolean moreMemory = wants.memoryBytes() > has.memoryBytes();
        if (moreMemory && wants.memoryBytes() > allocatable.memoryBytes()) {
            return never("memory", wants.memoryBytes(), allocatable.memoryBytes());
        }
        if (moreCpu && wants.cpuMillis() > allocatable.cpuMillis()) {
            return never("cpu", wants.cpuMillis(), allocatable.cpuMillis());
        }
        if (moreCpu && wants.cpuMillis() + used.cpuMillis() > allocatable.cpuMillis()) {
            return later("cpu", wants.cpuMillis(), used.cpuMillis(), allocatable.cpuMillis());
        }
        if (moreMemory && wants.memoryBytes() + used.memoryBytes() > allocatable.memoryBytes()) {
            return later(
                    "memory", wants.memoryBytes(), used.memoryBytes(), allocatable.memoryBytes());
        }
        return new Accepted();
    }

    private static Rejected never(String resource, long requested, long capacity) {
        return new Rejected(
                "Infeasible",
                "Node didn't have enough capacity: %s, requested: %d, capacity: %d"
                        .formatted(resource, requested, capacity));
    }

    private static Rejected later(String resource, long requested, long used, long capacity) {
        return new Rejected(
                "Deferred",
                "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                        .formatted(resource, requested, used, capacity));
    }
}
