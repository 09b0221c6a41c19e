package dev.kaptan.standalone.supervisor;

import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps one child process running. A child that fails before it first becomes ready is not
 * restarted; the error is reported to the user instead.
 */
final class Supervisor {

    /**
     * The liveness and restart timing.
     *
     * @param period the interval between liveness checks
     * @param failureThreshold the number of consecutive periods without a heartbeat after which the
     *     child is killed
     * @param firstBackoff the initial delay before a restart; it doubles up to {@code maxBackoff}
     * @param stableAfter the uptime after which the backoff is reset
     */
    record Timing(
            Duration period,
            int failureThreshold,
            Duration firstBackoff,
            Duration maxBackoff,
            Duration stableAfter) {

        /** The default timing, whose period and threshold match kubeadm's liveness probes. */
        static final Timing DEFAULT =
                new Timing(
                        Duration.ofSeconds(10),
                        8,
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(10));

        Duration backoffAfter(Duration last, Duration uptime) {
            return uptime.compareTo(stableAfter) >= 0
                    ? firstBackoff
                    : Duration.ofMillis(
                            Math.clamp(
                                    last.toMillis() * 2,
                                    firstBackoff.toMillis(),
                                    maxBackoff.toMillis()));
        }
    }

    /** Starts the child. */
    interface ChildLauncher {
        Process start(boolean restart) throws IOException, InterruptedException;
    }

    /** A JVM's exit codes after a normal exit, SIGINT and SIGTERM. */
    private static final Set<Integer> CLEAN_EXIT_CODES = Set.of(0, 130, 143);

    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private static final int SIGNALLED = 128;

    private final DataDirectoryLayout layout;
    private final SupervisorState state = new SupervisorState(this::stop);
    private final Timing timing;
    private final ChildLauncher launch;
    private final Consumer<String> log;
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private @Nullable Process child;

    Supervisor(
            DataDirectoryLayout layout, Timing timing, ChildLauncher launch, Consumer<String> log) {
        this.layout = layout;
        this.timing = timing;
        this.launch = launch;
        this.log = log;
    }

    /** Runs until the child has stopped permanently, and returns its last exit code. */
    int run() throws IOException, InterruptedException {
        var backoff = Duration.ZERO;
        for (int restarts = 0; ; restarts++) {
            long begin = System.nanoTime();
            var exit = runChild(restarts > 0);
            boolean wasReady = state.childExited();
            if (isStopping()
                    || CLEAN_EXIT_CODES.contains(exit.code())
                    || !(wasReady || restarts > 0)) {
                return exit.code();
            }
            backoff = timing.backoffAfter(backoff, Duration.ofNanos(System.nanoTime() - begin));
            state.countRestart(exit.reason());
            log.accept(
                    "restart %d in %d s: %s"
                            .formatted(restarts + 1, backoff.toSeconds(), exit.reason()));
            if (stopRequested.await(backoff.toMillis(), TimeUnit.MILLISECONDS)) {
                return exit.code();
            }
        }
    }

    /**
     * Signals the child to stop and prevents restarts. A child that hangs still fails its liveness
     * check and is killed.
     */
    synchronized void stop() {
        stopRequested.countDown();
        state.markStopping();
        if (child != null) {
            child.destroy();
        }
    }

    private boolean isStopping() {
        return stopRequested.getCount() == 0;
    }

    private record ChildExit(int code, String reason) {

        static ChildExit of(int code) {
            if (code == OUT_OF_MEMORY) {
                return new ChildExit(code, "out of memory (kaptan up --memory raises the limit)");
            }
            return new ChildExit(
                    code,
                    code > SIGNALLED
                            ? "killed by signal " + (code - SIGNALLED)
                            : "exit code " + code);
        }
    }

    private ChildExit runChild(boolean restart) throws InterruptedException {
        try {
            var process = start(restart);
            return process == null ? ChildExit.of(0) : watch(process);
        } catch (IOException e) {
            log.accept("failed to start the cluster's process: " + FileErrors.message(e));
            return new ChildExit(1, String.valueOf(e.getMessage()));
        }
    }

    private synchronized @Nullable Process start(boolean restart)
            throws IOException, InterruptedException {
        if (isStopping()) {
            return null;
        }

        var process = launch.start(restart);
        child = process;
        try {
            Files.writeString(layout.clusterPid(), process.pid() + "\n");
        } catch (IOException e) {
            process.destroyForcibly(); // without a PID file, no command could find it
            throw e;
        }
        return process;
    }

    /**
     * Waits for the child to exit, and kills it if its heartbeats stop. Counts missed periods
     * rather than elapsed time, so that suspending the host does not kill it.
     */
    private ChildExit watch(Process process) throws InterruptedException {
        long lastBeat = 0;
        int failures = 0;
        while (!process.waitFor(timing.period())) {
            long beat = state.heartbeats();
            boolean alive =
                    beat == 0
                            || beat != lastBeat
                            || new PauseMarker(layout).isPaused(process.toHandle());
            lastBeat = beat;
            failures = alive ? 0 : failures + 1;
            if (failures >= timing.failureThreshold()) {
                return new ChildExit(process.destroyForcibly().waitFor(), "liveness check failed");
            }
        }
        return ChildExit.of(process.exitValue());
    }

    /** Returns the handler of the control socket. */
    SupervisorState state() {
        return state;
    }
}
