package dev.kaptan.scheduler.process;

import dev.kaptan.scheduler.config.SchedulerConfig;

/**
 * The scheduler's settings, independent of how it is launched.
 *
 * @param parallelBindings the maximum number of concurrent bindings
 */
public record SchedulerSettings(SchedulerConfig config, int parallelBindings) {

    /** The default settings. */
    public static final SchedulerSettings STANDARD =
            new SchedulerSettings("default-scheduler", 0, 32);

    /**
     * Creates settings with one profile and upstream's defaults.
     *
     * @param schedulerName the {@code .spec.schedulerName} of the Pods to schedule
     * @param percentageOfNodesToScore 1 to 100, or 0 to adapt to the cluster size
     */
    public SchedulerSettings(
            String schedulerName, int percentageOfNodesToScore, int parallelBindings) {
        this(SchedulerConfig.of(schedulerName, percentageOfNodesToScore), parallelBindings);
    }

    /** Returns the name of the first profile. */
    public String schedulerName() {
        return config.profiles().getFirst().schedulerName();
    }
}
