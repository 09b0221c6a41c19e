package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;

/** What comes of one metric of an autoscaler. */
sealed interface ReplicaProposal {

    /**
     * A size.
     *
     * @param name of the metric as users read it
     * @param status what the autoscaler shows of it
     */
    record Replicas(int replicas, String name, MetricStatus status) implements ReplicaProposal {}

    /**
     * None.
     *
     * @param reason of the condition and the Event
     * @param message likewise
     * @param context what the summary of all metrics puts before the message
     */
    record Failed(String reason, String message, String context) implements ReplicaProposal {}
}
