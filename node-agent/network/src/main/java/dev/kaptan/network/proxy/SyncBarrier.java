package dev.kaptan.network.proxy;

import java.time.Duration;

/**
 * Counts the rounds of a repeated piece of work, so that others can wait for the next whole one.
 */
final class SyncBarrier {

    private long asked;
    private long done;

    /** Returns what {@link #await} takes. */
    synchronized long ask() {
        return ++asked;
    }

    /** Everything that was asked for before is part of this round. */
    synchronized long begin() {
        return asked;
    }

    synchronized void end(long round) {
        done = Math.max(done, round);
        notifyAll();
    }

    /** False where it took longer. */
    synchronized boolean await(long round, Duration atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        while (done < round) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return true;
    }
}
