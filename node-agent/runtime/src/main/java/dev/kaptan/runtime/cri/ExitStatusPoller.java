package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.runtime.ContainerRuntimeException;

import java.time.Duration;

/**
 * Waits until the CRI reports a container as exited. containerd sends the exit event before its CRI
 * status is updated.
 */
final class ExitStatusPoller {

    private static final int MAX_POLLS = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final CriContainerClient containers;
    private final CriSandboxClient sandboxes;

    ExitStatusPoller(CriContainerClient containers, CriSandboxClient sandboxes) {
        this.containers = containers;
        this.sandboxes = sandboxes;
    }

    /** Returns once the engine's status shows the exit, or after one second. */
    void await(String id) {
        try {
            for (int i = 0; i < MAX_POLLS && isRunning(id); i++) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ContainerRuntimeException e) {
            return; // the next relist will notice
        }
    }

    private boolean isRunning(String id) {
        ContainerStatus container = IgnoreNotFound.orNull(() -> containers.status(id));
        if (container != null) {
            return container.getState() == ContainerState.CONTAINER_RUNNING;
        }
        PodSandboxStatus sandbox = IgnoreNotFound.orNull(() -> sandboxes.status(id));
        return sandbox != null && sandbox.getState() == PodSandboxState.SANDBOX_READY;
    }
}
