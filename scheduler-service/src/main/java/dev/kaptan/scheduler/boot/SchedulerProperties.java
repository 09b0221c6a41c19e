package dev.kaptan.scheduler.boot;

import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.HostName;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.util.UUID;

/**
 * The scheduler's configuration properties.
 *
 * @param config a {@code KubeSchedulerConfiguration} file with profiles and extenders; overrides
 *     the next two properties
 * @param schedulerName the {@code .spec.schedulerName} of the Pods to schedule
 * @param percentageOfNodesToScore 1 to 100, or 0 to adapt to the cluster size
 * @param parallelBindings the maximum number of concurrent bindings
 * @param leaderElect whether to acquire the Lease {@code kube-system/kube-scheduler} before
 *     scheduling
 * @param identity the Lease holder identity; derived from the host name by default
 */
@ConfigurationProperties("kaptan.scheduler")
public record SchedulerProperties(
        @Nullable Path config,
        @DefaultValue("default-scheduler") String schedulerName,
        @DefaultValue("0") int percentageOfNodesToScore,
        @DefaultValue("32") int parallelBindings,
        @DefaultValue("true") boolean leaderElect,
        @Nullable String identity) {

    public SchedulerProperties {
        if (schedulerName.isBlank()) {
            throw new IllegalArgumentException(
                    "kaptan.scheduler.scheduler-name is empty: set it to the name that Pods carry"
                            + " in .spec.schedulerName");
        }
        if (percentageOfNodesToScore < 0 || percentageOfNodesToScore > 100) {
            throw new IllegalArgumentException(
                    "kaptan.scheduler.percentage-of-nodes-to-score is "
                            + percentageOfNodesToScore
                            + ": set it to 1..100, or to 0 to adapt to the cluster");
        }
        if (parallelBindings < 1 || parallelBindings > 1000) {
            throw new IllegalArgumentException(
                    "kaptan.scheduler.parallel-bindings is "
                            + parallelBindings
                            + ": set it to 1..1000");
        }
    }

    /** Returns the settings, for which it reads the configuration file. */
    public SchedulerSettings settings(Plugins plugins) {
        return config == null
                ? new SchedulerSettings(schedulerName, percentageOfNodesToScore, parallelBindings)
                        .with(plugins)
                : new SchedulerSettings(
                        SchedulerConfig.read(config, plugins), parallelBindings, plugins);
    }

    /** Returns the settings of leader election, or null if it is off. */
    public @Nullable LeaderElectionSettings election() {
        return leaderElect
                ? LeaderElectionSettings.upstream(
                        "kube-system", SchedulerSettings.COMPONENT, holderIdentity())
                : null;
    }

    /** Returns the configured identity, or generates a unique one. */
    String holderIdentity() {
        return identity == null || identity.isBlank()
                ? HostName.get() + "_" + UUID.randomUUID()
                : identity;
    }
}
