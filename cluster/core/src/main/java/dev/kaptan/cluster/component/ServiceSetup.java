package dev.kaptan.cluster.component;

import dev.kaptan.client.election.LeaderElectionSettings;

import org.jspecify.annotations.Nullable;

/**
 * How a backend runs the controller manager or the scheduler.
 *
 * @param election null if no second instance can run
 */
public record ServiceSetup<S>(
        S settings, @Nullable LeaderElectionSettings election, Telemetry telemetry) {}
