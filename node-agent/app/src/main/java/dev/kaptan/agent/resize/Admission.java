package dev.kaptan.agent.resize;

import dev.kaptan.agent.spec.Amounts;

/** Whether a Pod may have the size that it asks for. Pure; in upstream's words. */
sealed interface Admission {

    record Accepted() implements Admission {}

    /**
     * @param reason {@code Deferred}: it may fit later; {@code Infeasible}: it never will
     */
    record Refused(String reason, String message) implements Admission {}

    /**
     * What does not grow always fits.
     *
     * @param has what the Pod was given
     * @param used by all other Pods
     */
    static Admission of(Amounts wants, Amounts has, Amounts used, Amounts allocatable) {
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

    private static Refused never(String resource, long requested, long capacity) {
        return new Refused(
                "Infeasible",
                "Node didn't have enough capacity: %s, requested: %d, capacity: %d"
                        .formatted(resource, requested, capacity));
    }

    private static Refused later(String resource, long requested, long used, long capacity) {
        return new Refused(
                "Deferred",
                "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                        .formatted(resource, requested, used, capacity));
    }
}
