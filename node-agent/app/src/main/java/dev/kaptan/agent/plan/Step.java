package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import java.time.Duration;
import java.util.List;

/** One thing to do for a Pod. Steps are carried out in their order. */
public sealed interface Step {

    /** Makes the Pod's volumes, and the files that the agent mounts into every container. */
    record PrepareVolumes() implements Step {}

    record CreateSandbox(int attempt) implements Step {}

    /** Tells users that the sandbox was lost: {@code SandboxChanged}. */
    record AnnounceSandboxChange() implements Step {}

    /**
     * Ends containers: all pre-stop hooks start at once, and each container gets its stop signal
     * when those of earlier turns have ended (KEP-753). Grace periods count from the beginning.
     */
    record Kill(List<Target> targets) implements Step {
        public Kill {
            targets = List.copyOf(targets);
        }
    }

    /**
     * @param message what the {@code Killing} event says
     * @param turn 0 for what ends first
     */
    record Target(Container container, Duration grace, String message, int turn) {

        Target(Container container, Duration grace, String message) {
            this(container, grace, message, 0);
        }
    }

    /**
     * Pulls the image as its policy says, creates and starts a container.
     *
     * @param round how often all containers of the Pod have begun anew
     */
    record Start(String container, int attempt, int round) implements Step {
        /** Of a container that is made for the first time, or begins again by itself. */
        Start(String container, int attempt) {
            this(container, attempt, 0);
        }
    }

    /** Gives a running container the CPU and memory that the Pod says. */
    record Resize(Container container) implements Step {}

    record StopSandbox(String id) implements Step {}

    record RemoveContainer(String id) implements Step {}

    record RemoveSandbox(String id) implements Step {}

    /** Deletes the Pod's directory with its volumes: the last trace of it on this node. */
    record RemoveVolumes() implements Step {}

    /** Deletes the Pod's object, for good, after its last status was written. */
    record DeleteObject() implements Step {}
}
