package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;

/** The result of evaluating one metric of an autoscaler. */
sealed interface ReplicaProposal {

    /**
     * A proposed replica count.
     *
     * @param name the metric's display name
     * @param status the metric's entry in the autoscaler status
     */
    record Replicas(int replicas, String name, MetricStatus status) implements ReplicaProposal {}

    /**
     * A metric that could not be evaluated.
     *
     * @param reason the reason for the condition and the Event
     * @param message the message for the condition and the Event
     * @param context prepended to the message in the FailedComputeMetricsReplicas Event
     */
    record Failed(String reason, String message, String context) implements ReplicaProposal {}
}
