package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntimeException;

import java.time.Duration;

/**
 * Waits until the CRI reports a container as exited. containerd sends the exit event before its CRI
 * status is updated, and for a short-lived container even before that status shows the start.
 */
final class ExitStatusPoller {

    private static final Backoff POLLS =
            Backoff.exponential(Duration.ofMillis(5), Duration.ofMillis(250));

    /** The status follows once the engine has copied all of the output. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final CriContainerClient containers;
    private final CriSandboxClient sandboxes;

    ExitStatusPoller(CriContainerClient containers, CriSandboxClient sandboxes) {
        this.containers = containers;
        this.sandboxes = sandboxes;
    }

    /** Returns once the engine's status shows the exit, or the engine fails. */
    void await(String id) {
        try {
            var deadline = Deadline.in(TIMEOUT);
            int polls = 0;
            while (!hasExited(id) && deadline.pause(POLLS.after(polls))) {
                polls++;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ContainerRuntimeException e) {
            return; // a relist follows the reconnect
        }
    }

    private boolean hasExited(String id) {
        ContainerStatus container = IgnoreNotFound.orNull(() -> containers.status(id));
        if (container != null) {
            return container.getState() == ContainerState.CONTAINER_EXITED;
        }
        PodSandboxStatus sandbox = IgnoreNotFound.orNull(() -> sandboxes.status(id));
        return sandbox == null || sandbox.getState() != PodSandboxState.SANDBOX_READY;
    }
}
