package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

/** Builds the message of a {@code BackOff} event. */
final class BackOffEventMessage {

    private BackOffEventMessage() {}

    /**
     * Returns the event message. It is empty if the container failed to start for a reason other
     * than an image pull, because that failure has its own event.
     */
    static String of(Pod pod, PodPlan.BackedOffContainer held, PodWorkerState workerState) {
        var failure = workerState.failures().get(held.container());
        if (failure == null || failure.leftExitedContainer()) {
            return restarting(pod, held.container());
        }
        return failure.isPull() ? "Back-off pulling image \"%s\"".formatted(failure.image()) : "";
    }

    static String restarting(Pod pod, String container) {
        return "Back-off restarting failed container %s in pod %s"
                .formatted(container, PodAccessors.format(pod));
    }
}
