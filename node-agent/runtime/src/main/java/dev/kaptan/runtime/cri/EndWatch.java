package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.runtime.RuntimeFailure;

import java.time.Duration;

/** containerd tells of the end of a process before its CRI plug-in has noticed it. */
final class EndWatch {

    private static final int LOOKS = 100;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Containers containers;
    private final Sandboxes sandboxes;

    EndWatch(Containers containers, Sandboxes sandboxes) {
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
        } catch (RuntimeFailure e) {
            return; // whoever looks next finds out
        }
    }

    private boolean isRunning(String id) {
        ContainerStatus container = Absence.isFine(() -> containers.status(id));
        if (container != null) {
            return container.getState() == ContainerState.CONTAINER_RUNNING;
        }
        PodSandboxStatus sandbox = Absence.isFine(() -> sandboxes.status(id));
        return sandbox != null && sandbox.getState() == PodSandboxState.SANDBOX_READY;
    }
}
