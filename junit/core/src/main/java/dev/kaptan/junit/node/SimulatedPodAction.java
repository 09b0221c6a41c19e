package dev.kaptan.junit.node;

import io.fabric8.kubernetes.api.model.Pod;

/** What a simulated kubelet does next about a Pod. */
sealed interface SimulatedPodAction {
    /** Nothing before the Pod changes. */
    record NoAction() implements SimulatedPodAction {}

    /** Writes the status of this Pod. */
    record UpdateStatus(Pod pod) implements SimulatedPodAction {}

    /** The containers have ended: the object may go. */
    record DeletePod() implements SimulatedPodAction {}
}
