package dev.kaptan.agent.probe;

import io.fabric8.kubernetes.api.model.Probe;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/** The timing and thresholds of a probe, with upstream's defaults for unset fields. */
record ProbeSchedule(
        Duration initialDelay,
        Duration period,
        Duration timeout,
        int successThreshold,
        int failureThreshold) {

    /** Probes that start together share their wake-ups. Each period is a multiple of this. */
    private static final long GRID_MILLIS = 500;

    /** Returns the period, or the nearest length that makes it end on the grid. */
    Duration periodFrom(Instant now) {
        long half = GRID_MILLIS / 2;
        return period.minusMillis(Math.floorMod(now.toEpochMilli() + half, GRID_MILLIS) - half);
    }

    static ProbeSchedule of(Probe probe) {
        return new ProbeSchedule(
                Duration.ofSeconds(orDefault(probe.getInitialDelaySeconds(), 0)),
                Duration.ofSeconds(orDefault(probe.getPeriodSeconds(), 10)),
                Duration.ofSeconds(orDefault(probe.getTimeoutSeconds(), 1)),
                orDefault(probe.getSuccessThreshold(), 1),
                orDefault(probe.getFailureThreshold(), 3));
    }

    /** Treats zero as unset, as the API does. */
    private static int orDefault(@Nullable Integer value, int fallback) {
        return value == null || value <= 0 ? fallback : value;
    }
}
