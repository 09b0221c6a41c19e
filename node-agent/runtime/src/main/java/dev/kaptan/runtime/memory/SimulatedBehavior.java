package dev.kaptan.runtime.memory;

import static java.util.Objects.requireNonNull;

import dev.kaptan.runtime.ContainerState.ExitCause;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * The scripted behavior of a simulated container.
 *
 * @param lifetime the time after which it exits by itself; null for never
 * @param exitCode the exit code when it exits by itself
 * @param cause the cause when it exits by itself
 * @param log the lines it writes to stdout when it starts
 * @param handlesStopSignal whether it exits with 0 on the stop signal instead of being killed
 * @param startFailure the error message of a failed start; null if it starts
 */
public record SimulatedBehavior(
        @Nullable Duration lifetime,
        int exitCode,
        ExitCause cause,
        List<String> log,
        boolean handlesStopSignal,
        @Nullable String startFailure) {

    public SimulatedBehavior {
        requireNonNull(cause, "cause");
        log = List.copyOf(log);
        if (lifetime != null && lifetime.isNegative()) {
            throw new IllegalArgumentException("lifetime must not be negative, is " + lifetime);
        }
    }

    /** Runs until it is stopped, and handles the stop signal. */
    public static SimulatedBehavior runsForever() {
        return new SimulatedBehavior(null, 0, ExitCause.EXITED, List.of(), true, null);
    }

    public static SimulatedBehavior exits(int exitCode, Duration after) {
        return new SimulatedBehavior(after, exitCode, ExitCause.EXITED, List.of(), true, null);
    }

    public static SimulatedBehavior runsOutOfMemory(Duration after) {
        return new SimulatedBehavior(after, 137, ExitCause.OUT_OF_MEMORY, List.of(), true, null);
    }

    public static SimulatedBehavior failsToStart(String message) {
        return new SimulatedBehavior(null, 128, ExitCause.START_FAILED, List.of(), true, message);
    }

    public SimulatedBehavior writing(String... lines) {
        return new SimulatedBehavior(
                lifetime, exitCode, cause, List.of(lines), handlesStopSignal, startFailure);
    }

    public SimulatedBehavior ignoringStopSignal() {
        return new SimulatedBehavior(lifetime, exitCode, cause, log, false, startFailure);
    }
}
