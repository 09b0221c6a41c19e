package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;

/**
 * The scheduling behavior for one {@code .spec.schedulerName}.
 *
 * @param preemption null if preemption is disabled
 * @param defaults adds the profile's default topology spread constraints to a Pod that has none
 */
public record SchedulingProfile(
        SchedulingAlgorithm schedulingAlgorithm,
        @Nullable Preemption preemption,
        UnaryOperator<CachedPod> defaults,
        BindingPlugins binding) {

    /** Creates a profile with upstream's defaults. */
    public SchedulingProfile(SchedulingAlgorithm schedulingAlgorithm, Preemption preemption) {
        this(schedulingAlgorithm, preemption, UnaryOperator.identity(), BindingPlugins.NONE);
    }
}
