package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;

/**
 * How the Pods of one {@code .spec.schedulerName} are placed.
 *
 * @param preemption null where no Pod has to make room for another
 * @param defaults completes Pods by what the profile asks of those that say nothing themselves
 */
public record SchedulingProfile(
        SchedulingAlgorithm placement, @Nullable Preemption preemption, UnaryOperator<PodInfo> defaults) {

    /** Upstream's defaults. */
    public SchedulingProfile(SchedulingAlgorithm placement, Preemption preemption) {
        this(placement, preemption, UnaryOperator.identity());
    }
}
