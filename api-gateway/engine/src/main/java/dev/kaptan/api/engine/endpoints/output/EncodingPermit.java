package dev.kaptan.api.engine.endpoints.output;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A time-sliced permit to encode a large response.
 *
 * <p>Requests run on virtual threads, which share one carrier thread per CPU and are not preempted.
 * With as many large responses as CPUs, all other clients would stall. There are therefore fewer
 * permits than CPUs, and holders take turns.
 */
final class EncodingPermit implements AutoCloseable {

    private static final long TIME_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The encoding permits: one fewer than CPUs, handed out in order of arrival. */
    private static final Semaphore PERMITS =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), true);

    private long acquiredAt;

    /** Blocks until a permit is available. */
    EncodingPermit() {
        acquire();
    }

    private void acquire() {
        PERMITS.acquireUninterruptibly();
        acquiredAt = System.nanoTime();
    }

    /** Call between items: hands the permit to other waiters if the time slice has expired. */
    void yieldIfExpired() {
        if (System.nanoTime() - acquiredAt > TIME_SLICE_NANOS) {
            PERMITS.release();
            Thread.yield();
            acquire();
        }
    }

    @Override
    public void close() {
        PERMITS.release();
    }
}
