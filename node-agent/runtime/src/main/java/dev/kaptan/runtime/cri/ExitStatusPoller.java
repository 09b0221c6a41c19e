package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.runtime.ContainerRuntimeException;

import java.time.Duration;

/** containerd tells of the end of a process before its CRI plug-in has noticed it. */
final class ExitStatusPoller {

    private static final int LOOKS = 100;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final CriContainers containers;
    private final CriSandboxes sandboxes;

    ExitStatusPoller(CriContainers containers, CriSandboxes sandboxes) {
        this.containers = containers;
        this.sandboxes = sandboxes;
    }

    /** Returns when the engine's answers show the end, or after a second. */
    void await(String id) {
        try {
            for (int i = 0; i < LOOKS && isRunning(id); i++) {
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ContainerRuntimeException e) {
            return; // whoever looks next finds out
        }
    }

    private boolean isRunning(String id) {
        ContainerStatus container = IgnoreNotFound.isFine(() -> containers.status(id));
        if (container != null) {
            return container.getState() == ContainerState.CONTAINER_RUNNING;
        }
        PodSandboxStatus sandbox = IgnoreNotFound.isFine(() -> sandboxes.status(id));
        return sandbox != null && sandbox.getState() == PodSandboxState.SANDBOX_READY;
    }
}
