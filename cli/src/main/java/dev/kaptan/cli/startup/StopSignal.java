package dev.kaptan.cli.startup;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Tells a process to end, whatever it waits for. */
public final class StopSignal {

    private static final Duration STOP = Duration.ofSeconds(20);

    /** The store writes a snapshot of its part of the heap when it stops; this is a slow disk. */
    private static final long SNAPSHOT_BYTES_PER_SECOND = 10L << 20;

    private final CountDownLatch sent = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Duration patience = STOP;
    private @Nullable Thread waiting;

    /** Idempotent. */
    public synchronized void send() {
        sent.countDown();
        if (waiting != null) {
            waiting.interrupt();
        }
    }

    public void await() throws InterruptedException {
        sent.await();
    }

    /** Whether it was sent within this time. */
    public boolean await(Duration longest) throws InterruptedException {
        return sent.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Sends it when the process is told to end (TERM, INT). The JVM ends when its shutdown hooks
     * have, so this one waits for {@link #stopped}.
     */
    public void sendAtExit() {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () -> {
                                    send();
                                    awaitStopped();
                                },
                                "kaptan-stop"));
    }

    /** Gives whatever stops more time than usual. */
    public void allow(Duration more) {
        patience = STOP.plus(more);
    }

    /** Says that nothing is left to stop. */
    public void stopped() {
        stopped.countDown();
    }

    private void awaitStopped() {
        long seconds =
                patience.toSeconds()
                        + Runtime.getRuntime().totalMemory() / SNAPSHOT_BYTES_PER_SECOND;
        try {
            if (!stopped.await(seconds, TimeUnit.SECONDS)) {
                System.err.println("kaptan: the services did not stop within " + seconds + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Something that may take minutes and ends when its thread is interrupted. */
    public interface InterruptibleTask {
        void run() throws IOException, InterruptedException;
    }

    /** Returns when the wait is over or the signal is sent. */
    public void orUntil(InterruptibleTask wait) throws IOException, InterruptedException {
        if (!begin()) {
            return;
        }
        try {
            wait.run();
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

    /** What follows is to be carried out in full: no interrupt is left over. */
    private synchronized void end() {
        waiting = null;
        if (sent.getCount() == 0) {
            Thread.interrupted();
        }
    }
}
