package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;

import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.ExitCause;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Objects;

/** Converts a Docker inspect response to a container state. */
final class DockerContainerStateConverter {
    private static final int START_FAILED = 128;

    private DockerContainerStateConverter() {}

    static ContainerState of(InspectContainerResponse container) {
        var state = container.getState();
        String status = Objects.requireNonNullElse(state.getStatus(), "");
        return switch (status) {
            case "running", "paused", "restarting" ->
                    new ContainerState.Running(started(container, state.getStartedAt()));
            case "created" ->
                    state.getError() == null || state.getError().isEmpty()
                            ? new ContainerState.Created()
                            : startFailed(container);
            default -> exited(container);
        };
    }

    private static ContainerState exited(InspectContainerResponse container) {
        var state = container.getState();
        Instant finished = instant(state.getFinishedAt());
        Instant started = instant(state.getStartedAt());
        if (started == null || finished == null) {
            return startFailed(container);
        }
        ExitCause cause =
                Boolean.TRUE.equals(state.getOOMKilled())
                        ? ExitCause.OUT_OF_MEMORY
                        : ExitCause.EXITED;
        return new ContainerState.Exited(
                earlier(started, finished), finished, exitCode(state), cause, error(state));
    }

    /**
     * Caps the start time at the exit time, which the engine may record first for a short-lived
     * container.
     */
    private static Instant earlier(Instant started, Instant finished) {
        return started.isBefore(finished) ? started : finished;
    }

    /**
     * Returns the state of a container that failed to start. Uses its creation time, because the
     * engine records no start or exit, and containerd's exit code.
     */
    private static ContainerState startFailed(InspectContainerResponse container) {
        var state = container.getState();
        Instant created = created(container);

        return new ContainerState.Exited(
                created, created, START_FAILED, ExitCause.START_FAILED, error(state));
    }

    private static int exitCode(InspectContainerResponse.ContainerState state) {
        Long code = state.getExitCodeLong();
        return code == null ? START_FAILED : code.intValue();
    }

    private static String error(InspectContainerResponse.ContainerState state) {
        return Objects.requireNonNullElse(state.getError(), "");
    }

    private static Instant started(InspectContainerResponse container, @Nullable String text) {
        Instant instant = instant(text);
        return instant == null ? created(container) : instant;
    }

    static Instant created(InspectContainerResponse container) {
        return Instant.parse(container.getCreated());
    }

    /** Parses a timestamp. Returns null for Go's zero time, which means unset. */
    private static @Nullable Instant instant(@Nullable String text) {
        return text == null || text.isEmpty() || text.startsWith("0001-")
                ? null
                : Instant.parse(text);
    }
}
