package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.ContainerState.ExitCause;
import static java.util.Objects.requireNonNull;


import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * What a container does.
 *
 * @param lifetime after which it ends by itself, null for never
 * @param exitCode of an end by itself
 * @param cause of an end by itself
 * @param log lines it writes to stdout when it starts
 * @param heedsStopSignal it ends with 0 when asked to, and is not killed
 * @param startFailure the words with which starting it fails, null if it does not
 */
public record SimulatedBehavior(
        @Nullable Duration lifetime,
        int exitCode,
        ExitCause cause,
        List<String> log,
        boolean heedsStopSignal,
        @Nullable String startFailure) {

    public SimulatedBehavior {
        requireNonNull(cause, "cause");
        log = List.copyOf(log);
        if (lifetime != null && lifetime.isNegative()) {
            throw new IllegalArgumentException("lifetime must not be negative, is " + lifetime);
        }
    }

    /** Until it is stopped; heeds the signal. */
    public static SimulatedBehavior runsForever() {
        return new SimulatedBehavior(null, 0, ExitCause.ENDED, List.of(), true, null);
    }

    public static SimulatedBehavior exits(int exitCode, Duration after) {
        return new SimulatedBehavior(after, exitCode, ExitCause.ENDED, List.of(), true, null);
    }

    public static SimulatedBehavior runsOutOfMemory(Duration after) {
        return new SimulatedBehavior(after, 137, ExitCause.OUT_OF_MEMORY, List.of(), true, null);
    }

    public static SimulatedBehavior failsToStart(String words) {
        return new SimulatedBehavior(null, 127, ExitCause.START_FAILED, List.of(), true, words);
    }

    public SimulatedBehavior writing(String... lines) {
        return new SimulatedBehavior(
                lifetime, exitCode, cause, List.of(lines), heedsStopSignal, startFailure);
    }

    public SimulatedBehavior ignoringStopSignal() {
        return new SimulatedBehavior(lifetime, exitCode, cause, log, false, startFailure);
    }
}
