package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.ExitCause;

import java.time.Instant;

/** Converts a CRI container status to a container state. */
final class CriContainerStateConverter {

    /** The kubelet's exit code for a container that disappeared without an observed exit. */
    private static final int UNKNOWN = 137;

    private CriContainerStateConverter() {}

    static ContainerState of(ContainerStatus status) {
        return switch (status.getState()) {
            case CONTAINER_CREATED -> new ContainerState.Created();
            case CONTAINER_RUNNING ->
                    new ContainerState.Running(CriTimestamps.instant(status.getStartedAt()));
            case CONTAINER_EXITED -> exited(status);
            case CONTAINER_UNKNOWN, UNRECOGNIZED -> lost(status);
        };
    }

    private static ContainerState exited(ContainerStatus status) {
        Instant finished = CriTimestamps.instant(status.getFinishedAt());
        if (status.getStartedAt() == 0) {
            return new ContainerState.Exited(
                    finished,
                    finished,
                    status.getExitCode(),
                    ExitCause.START_FAILED,
                    status.getMessage());
        }
        Instant started = CriTimestamps.instant(status.getStartedAt());
        return new ContainerState.Exited(
                started.isBefore(finished) ? started : finished,
                finished,
                status.getExitCode(),
                status.getReason().equals("OOMKilled") ? ExitCause.OUT_OF_MEMORY : ExitCause.EXITED,
                status.getMessage());
    }

    private static ContainerState lost(ContainerStatus status) {
        Instant created = CriTimestamps.instant(status.getCreatedAt());
        return new ContainerState.Exited(
                created,
                created,
                UNKNOWN,
                ExitCause.EXITED,
                "the engine lost track of the container");
    }
}
