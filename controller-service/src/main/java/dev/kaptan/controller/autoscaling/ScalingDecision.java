package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What an autoscaler does after a look.
 *
 * @param replicas the size that the workload gets, or keeps
 * @param reason why it changes; null if it does not
 * @param metrics for the status; null to leave those of the last look
 * @param failures Events that warn of metrics
 * @param retry whether nothing could be decided
 */
record ScalingDecision(
        int replicas,
        @Nullable String reason,
        List<Condition> conditions,
        @Nullable List<MetricStatus> metrics,
        List<WarningEvent> failures,
        ScalingHistory history,
        boolean retry) {

    ScalingDecision {
        conditions = List.copyOf(conditions);
        metrics = metrics == null ? null : List.copyOf(metrics);
        failures = List.copyOf(failures);
    }

    /** A condition of the autoscaler. */
    record Condition(String type, boolean holds, String reason, String message) {}

    /** An Event. */
    record WarningEvent(String reason, String message) {}
}
