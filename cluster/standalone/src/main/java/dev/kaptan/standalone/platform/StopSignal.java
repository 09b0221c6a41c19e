package dev.kaptan.standalone.platform;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Signals the process to shut down, interrupting any wait in progress. */
public final class StopSignal {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /**
     * The assumed write speed of a slow disk, used to estimate how long the store's shutdown
     * snapshot takes.
     */
    private static final long SNAPSHOT_BYTES_PER_SECOND = 10L << 20;

    private final CountDownLatch sent = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Duration timeout = STOP_TIMEOUT;
    private @Nullable Thread waiting;

    /** Sends the signal and interrupts the running task. Idempotent. */
    public synchronized void send() {
        sent.countDown();
        if (waiting != null) {
            waiting.interrupt();
        }
    }

    public void await() throws InterruptedException {
        sent.await();
    }

    /** Waits up to the given time for the stop signal, and returns whether it was sent. */
    public boolean await(Duration duration) throws InterruptedException {
        return sent.await(duration.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Installs a JVM shutdown hook that sends the stop signal on SIGTERM or SIGINT. The hook delays
     * the JVM's exit until {@link #markStopped} is called.
     */
    public void installShutdownHook() {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () -> {
                                    send();
                                    awaitStopped();
                                },
                                "kaptan-stop"));
    }

    /** Extends the shutdown timeout. */
    public void extendTimeout(Duration more) {
        timeout = STOP_TIMEOUT.plus(more);
    }

    /** Signals that shutdown is complete. */
    public void markStopped() {
        stopped.countDown();
    }

    private void awaitStopped() {
        var snapshot =
                Duration.ofSeconds(Runtime.getRuntime().totalMemory() / SNAPSHOT_BYTES_PER_SECOND);
        try {
            // The timeout may be extended meanwhile.
            for (long seconds = 1; !stopped.await(1, TimeUnit.SECONDS); seconds++) {
                if (seconds >= timeout.plus(snapshot).toSeconds()) {
                    System.err.println(
                            "kaptan: the services did not stop within " + seconds + " s");
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A task that may take minutes and ends when its thread is interrupted. */
    public interface InterruptibleTask {
        void run() throws IOException, InterruptedException;
    }

    /** Runs the task until it completes or the stop signal interrupts it. */
    public void runUntilStopped(InterruptibleTask task) throws IOException, InterruptedException {
        if (!begin()) {
            return;
        }
        try {
            task.run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (sent.getCount() > 0) {
                throw e;
            }
        } finally {
            end();
        }
    }

    private synchronized boolean begin() {
        waiting = sent.getCount() > 0 ? Thread.currentThread() : null;
        return waiting != null;
    }

    /**
     * Clears the interrupt that the stop signal caused, so that the shutdown steps are not
     * interrupted.
     */
    private synchronized void end() {
        waiting = null;
        if (sent.getCount() == 0) {
            Thread.interrupted();
        }
    }
}
