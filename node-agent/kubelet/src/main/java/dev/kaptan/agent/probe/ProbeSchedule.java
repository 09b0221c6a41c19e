package dev.kaptan.agent.probe;

import io.fabric8.kubernetes.api.model.Probe;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/** The timing and thresholds of a probe, with upstream's defaults for unset fields. */
record ProbeSchedule(
        Duration initialDelay,
        Duration period,
        Duration timeout,
        int successThreshold,
        int failureThreshold) {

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
