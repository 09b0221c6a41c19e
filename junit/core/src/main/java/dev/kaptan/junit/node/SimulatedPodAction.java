package dev.kaptan.junit.node;

import io.fabric8.kubernetes.api.model.Pod;

/** The next action of a simulated kubelet for a Pod. */
sealed interface SimulatedPodAction {
    /** Does nothing until the Pod changes. */
    record NoAction() implements SimulatedPodAction {}

    /** Writes this Pod's status. */
    record UpdateStatus(Pod pod) implements SimulatedPodAction {}

    /** Deletes the Pod object, because its containers have terminated. */
    record DeletePod() implements SimulatedPodAction {}
}
