package dev.kaptan.runtime.cri;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Starts a few sandboxes and containers at a time: more only compete for the host's CPUs. */
final class StartLimiter {

    private final Semaphore turns;

    StartLimiter(int atOnce) {
        this.turns = new Semaphore(atOnce, true);
    }

    <T> T inTurn(Supplier<T> start) {
        turns.acquireUninterruptibly();
        try {
            return start.get();
        } finally {
            turns.release();
        }
    }
}
