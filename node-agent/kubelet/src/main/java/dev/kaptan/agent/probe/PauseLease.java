package dev.kaptan.agent.probe;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeRunner;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/**
 * The containers that are paused for a copy of their volumes (ADR 133). The lease is a file, so
 * that it outlives its holder, and its modification time is its last renewal. A released lease
 * keeps its containers, for the probes that were running meanwhile.
 */
public record PauseLease(Path nodeDirectory, InstantSource clock) {
    /** The time after the last renewal at which the containers must be resumed. */
    public static final Duration DURATION = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    /** Covers the coarsest file times. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final String HELD = "held";

    /**
     * @param containers their IDs, which may be abbreviated
     */
    public record State(boolean held, List<String> containers, Instant renewed) {
        boolean covers(String containerId) {
            return containers.stream().anyMatch(containerId::startsWith);
        }
    }

    private Path file() {
        return nodeDirectory.resolve("pause-lease");
    }

    public State read() throws IOException {
        try {
            var lines = Files.readAllLines(file());
            return new State(
                    lines.contains(HELD),
                    lines.stream().skip(1).toList(),
                    Files.getLastModifiedTime(file()).toInstant());
        } catch (NoSuchFileException neverPaused) {
            return new State(false, List.of(), Instant.EPOCH);
        }
    }

    /** Acquires or renews the lease. */
    public void hold(Collection<String> containers) throws IOException {
        var state = read();
        if (state.held() && state.containers().containsAll(containers)) {
            touch();
        } else {
            write(HELD, containers);
        }
    }

    /** Call this once the containers have been resumed. */
    public void release() throws IOException {
        var state = read();
        if (state.held()) {
            write("released", state.containers());
        }
    }

    private void write(String status, Collection<String> containers) throws IOException {
        DurableFiles.write(file(), status + "\n" + String.join("\n", containers));
        touch();
    }

    private void touch() throws IOException {
        Files.setLastModifiedTime(file(), FileTime.from(clock.instant()));
    }

    /** Returns whether the holder has stopped renewing the lease without releasing it. */
    public boolean isExpired() throws IOException {
        var state = read();
        return state.held() && age(state).compareTo(DURATION) > 0;
    }

    /** The clock may have been set back. */
    private Duration age(State state) {
        return Duration.between(state.renewed(), clock.instant()).abs();
    }

    /** Returns a runner that repeats a failed probe after a pause that it has overlapped with. */
    public ProbeRunner guard(ProbeRunner runner) {
        return (probe, target, timeout) -> {
            while (true) {
                var start = clock.instant();
                var result = runner.run(probe, target, timeout);
                if (result.outcome() == ProbeOrHookResult.Outcome.SUCCESS
                        || !awaitResume(target.containerId(), start)) {
                    return result;
                }
            }
        };
    }

    /** Returns false at once if the container has not been paused since then. */
    private boolean awaitResume(String containerId, Instant since) {
        try {
            var state = read();
            boolean justReleased =
                    !state.renewed().isBefore(since.minus(MARGIN))
                            && !state.renewed().isAfter(clock.instant());
            if (!state.covers(containerId) || !(justReleased || isBinding(state))) {
                return false;
            }
            do {
                Thread.sleep(RETRY_INTERVAL);
            } while (isBinding(read()));
            return true;
        } catch (IOException unreadable) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Leaves time to resume the containers of an expired lease, but suspends no probe for good. */
    private boolean isBinding(State state) {
        return state.held() && age(state).compareTo(DURATION.multipliedBy(6)) < 0;
    }
}
