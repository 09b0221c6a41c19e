package dev.kaptan.network.proxy;

import java.time.Duration;

/** Counts sync passes, so that callers can wait for the next complete one. */
final class SyncBarrier {

    private long requested;
    private long completed;

    /** Requests a sync and returns the ticket for {@link #await}. */
    synchronized long request() {
        return ++requested;
    }

    /**
     * Starts a sync. Returns the newest ticket, which the caller passes to {@link #end} afterwards.
     */
    synchronized long begin() {
        return requested;
    }

    synchronized void end(long round) {
        completed = Math.max(completed, round);
        notifyAll();
    }

    /** Waits for the sync that covers the ticket. Returns false on timeout. */
    synchronized boolean await(long round, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (completed < round) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return true;
    }
}
