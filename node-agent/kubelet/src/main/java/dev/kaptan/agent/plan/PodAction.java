package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** One action for a Pod. Actions are executed in order. */
public sealed interface PodAction {

    /** Sets up the Pod's volumes and the files that the agent mounts into every container. */
    record PrepareVolumes() implements PodAction {}

    record CreateSandbox(int attempt) implements PodAction {}

    /** Records a {@code SandboxChanged} event because the sandbox was lost. */
    record AnnounceSandboxChange() implements PodAction {}

    /**
     * Stops containers. All preStop hooks and grace periods start at the same time. Each container
     * gets its stop signal only after the containers with a lower order have exited (KEP-753).
     */
    record KillContainers(List<KillTarget> targets) implements PodAction {
        public KillContainers {
            targets = List.copyOf(targets);
        }
    }

    /**
     * A container to stop.
     *
     * @param message the message of the {@code Killing} event
     * @param order the termination order: 0 for a main container, and higher for the sidecars that
     *     stop after it; {@link #UNORDERED} for a container that no other waits for
     */
    record KillTarget(Container container, Duration grace, String message, int order) {

        static final int UNORDERED = -1;

        public KillTarget(Container container, Duration grace, String message) {
            this(container, grace, message, UNORDERED);
        }

        /** Returns whether this container's stop signal waits for the other's exit. */
        public boolean stopsAfter(KillTarget other) {
            return other.order != UNORDERED && other.order < order;
        }
    }

    /**
     * Pulls the image according to its pull policy, then creates and starts a container.
     *
     * @param round the number of RestartAllContainers restarts so far
     * @param notBefore the action is skipped if the actions before it end earlier than this
     */
    record StartContainer(String container, int attempt, int round, Instant notBefore)
            implements PodAction {
        public StartContainer(String container, int attempt, int round) {
            this(container, attempt, round, Instant.MIN);
        }
    }

    /** Applies the CPU and memory from the Pod spec to a running container. */
    record ResizeContainer(Container container) implements PodAction {}

    record StopSandbox(String id) implements PodAction {}

    record RemoveContainer(String id) implements PodAction {}

    record RemoveSandbox(String id) implements PodAction {}

    /**
     * Deletes the Pod's directory and volumes. This is the last step in removing a Pod from the
     * node.
     */
    record RemoveVolumes() implements PodAction {}

    /** Permanently deletes the Pod object after its final status was written. */
    record DeletePodObject() implements PodAction {}
}
