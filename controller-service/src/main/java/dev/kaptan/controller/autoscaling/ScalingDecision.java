package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The result of one autoscaler sync.
 *
 * @param replicas the desired replica count
 * @param reason why the count changes; null if it does not
 * @param metrics the metrics for the status
 * @param failures warning Events about metrics
 * @param retry whether the sync must be retried because no replica count could be computed
 */
record ScalingDecision(
        int replicas,
        @Nullable String reason,
        List<Condition> conditions,
        List<MetricStatus> metrics,
        List<WarningEvent> failures,
        ScalingHistory history,
        boolean retry) {

    ScalingDecision {
        conditions = List.copyOf(conditions);
        metrics = List.copyOf(metrics);
        failures = List.copyOf(failures);
    }

    /** A status condition of the autoscaler. */
    record Condition(String type, boolean status, String reason, String message) {}

    /** A warning Event to record. */
    record WarningEvent(String reason, String message) {}
}
