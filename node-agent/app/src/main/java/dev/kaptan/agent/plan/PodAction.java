package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import java.time.Duration;
import java.util.List;

/** One thing to do for a Pod. Steps are carried out in their order. */
public sealed interface PodAction {

    /** Makes the Pod's volumes, and the files that the agent mounts into every container. */
    record PrepareVolumes() implements PodAction {}

    record CreateSandbox(int attempt) implements PodAction {}

    /** Tells users that the sandbox was lost: {@code SandboxChanged}. */
    record AnnounceSandboxChange() implements PodAction {}

    /**
     * Ends containers: all pre-stop hooks start at once, and each container gets its stop signal
     * when those of earlier turns have ended (KEP-753). Grace periods count from the beginning.
     */
    record KillContainers(List<KillTarget> targets) implements PodAction {
        public KillContainers {
            targets = List.copyOf(targets);
        }
    }

    /**
     * @param message what the {@code Killing} event says
     * @param turn 0 for what ends first
     */
    record KillTarget(Container container, Duration grace, String message, int turn) {

        KillTarget(Container container, Duration grace, String message) {
            this(container, grace, message, 0);
        }
    }

    /**
     * Pulls the image as its policy says, creates and starts a container.
     *
     * @param round how often all containers of the Pod have begun anew
     */
    record StartContainer(String container, int attempt, int round) implements PodAction {
        /** Of a container that is made for the first time, or begins again by itself. */
        StartContainer(String container, int attempt) {
            this(container, attempt, 0);
        }
    }

    /** Gives a running container the CPU and memory that the Pod says. */
    record ResizeContainer(Container container) implements PodAction {}

    record StopSandbox(String id) implements PodAction {}

    record RemoveContainer(String id) implements PodAction {}

    record RemoveSandbox(String id) implements PodAction {}

    /** Deletes the Pod's directory with its volumes: the last trace of it on this node. */
    record RemoveVolumes() implements PodAction {}

    /** Deletes the Pod's object, for good, after its last status was written. */
    record DeletePodObject() implements PodAction {}
}
