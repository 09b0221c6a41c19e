package dev.kaptan.api.engine.endpoints.output;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The right to compute a long answer, for a moment.
 *
 * <p>Requests run on virtual threads, which share a carrier for each processor and are not
 * interrupted while they compute. Long answers are therefore made on fewer threads than there are
 * processors, and in turn: as many of them as processors would else stop all other clients.
 */
final class EncodingPermit implements AutoCloseable {

    private static final long LONGEST = TimeUnit.MILLISECONDS.toNanos(1);

    /** The one that has waited longest is next. */
    private static final Semaphore TURNS =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), true);

    private long begun;

    /** Waits for it. */
    EncodingPermit() {
        begin();
    }

    private void begin() {
        TURNS.acquireUninterruptibly();
        begun = System.nanoTime();
    }

    /** To be called between two items: lets others go on where this turn was long enough. */
    void passOn() {
        if (System.nanoTime() - begun > LONGEST) {
            TURNS.release();
            Thread.yield();
            begin();
        }
    }

    @Override
    public void close() {
        TURNS.release();
    }
}
