package dev.kaptan.junit.node;

import io.fabric8.kubernetes.api.model.Pod;

/** What a simulated kubelet does next about a Pod. */
sealed interface PodStep {
    /** Nothing before the Pod changes. */
    record Rest() implements PodStep {}

    /** Writes the status of this Pod. */
    record Report(Pod pod) implements PodStep {}

    /** The containers have ended: the object may go. */
    record Remove() implements PodStep {}
}
