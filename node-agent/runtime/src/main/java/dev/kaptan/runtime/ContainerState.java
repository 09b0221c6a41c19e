package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** The lifecycle state of a container: created, then running, then exited. */
public sealed interface ContainerState {

    /** Not started yet. */
    record Created() implements ContainerState {}

    record Running(Instant startedAt) implements ContainerState {
        public Running {
            requireNonNull(startedAt, "startedAt");
        }
    }

    /**
     * The container has exited.
     *
     * @param startedAt equals {@code finishedAt} if it could not be started
     * @param message the engine's message, or empty
     */
    record Exited(
            Instant startedAt, Instant finishedAt, int exitCode, ExitCause cause, String message)
            implements ContainerState {

        public Exited {
            requireNonNull(startedAt, "startedAt");
            requireNonNull(finishedAt, "finishedAt");
            requireNonNull(cause, "cause");
            requireNonNull(message, "message");
        }

        /**
         * Returns the signal that terminated the container, or null. Exit code 128 + n is read as
         * signal n, even if the program chose that code itself.
         */
        public @Nullable Integer signal() {
            return exitCode > 128 && exitCode <= 192 ? exitCode - 128 : null;
        }
    }

    /** Why a container is no longer running. */
    enum ExitCause {
        /** Its main process exited or was killed. */
        EXITED,
        /** It exceeded its memory limit. */
        OUT_OF_MEMORY,
        /**
         * Its main process could not be started, for example because the program does not exist.
         */
        START_FAILED,
        /** The runtime no longer has it. No runtime reports this: the agent concludes it. */
        LOST
    }
}
