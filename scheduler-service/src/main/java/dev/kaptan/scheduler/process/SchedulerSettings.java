package dev.kaptan.scheduler.process;

import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.config.SchedulerConfig;

/**
 * The scheduler's settings, independent of how it is launched.
 *
 * @param parallelBindings the maximum number of concurrent bindings
 * @param plugins the added plugins, of which the scheduler uses its own
 */
public record SchedulerSettings(SchedulerConfig config, int parallelBindings, Plugins plugins) {

    /** The name of the scheduler as a client, and of its Lease. */
    public static final String COMPONENT = "kube-scheduler";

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
        this(
                SchedulerConfig.of(schedulerName, percentageOfNodesToScore),
                parallelBindings,
                Plugins.NONE);
    }

    /** Returns these settings with other added plugins. */
    public SchedulerSettings with(Plugins other) {
        return new SchedulerSettings(config, parallelBindings, other);
    }

    /** Returns the name of the first profile. */
    public String schedulerName() {
        return config.profiles().getFirst().schedulerName();
    }
}
