package dev.kaptan.runtime.cri;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits concurrent starts of sandboxes and containers; more would only compete for the host's
 * CPUs.
 */
final class StartLimiter {

    private final Semaphore permits;

    StartLimiter(int maxConcurrent) {
        this.permits = new Semaphore(maxConcurrent, true);
    }

    <T> T withPermit(Supplier<T> start) {
        permits.acquireUninterruptibly();
        try {
            return start.get();
        } finally {
            permits.release();
        }
    }
}
