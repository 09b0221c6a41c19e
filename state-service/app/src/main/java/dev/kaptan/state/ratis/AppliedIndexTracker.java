package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Tracks this member's applied index and lets threads wait for a higher one. */
final class AppliedIndexTracker {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile long index = -1;
    private volatile int waiting;

    /**
     * Sets the applied index and wakes waiting threads. Called only by the thread that applies log
     * entries.
     */
    void advance(long applied) {
        index = applied;
        if (waiting > 0) {
            lock.lock();
            try {
                advanced.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    long index() {
        return index;
    }

    /**
     * Blocks until the entry at index {@code target} is applied. Throws {@link
     * ReplicatedLogException} when the deadline passes.
     */
    @SuppressWarnings("NonAtomicOperationOnVolatileField") // Modified only under the lock.
    void await(long target, Deadline deadline) {
        if (index >= target) {
            return;
        }
        lock.lock();
        waiting++;
        try {
            while (index < target) {
                long left = deadline.remaining().toNanos();
                if (left <= 0) {
                    throw ReplicatedLogException.timeout(null);
                }
                advanced.awaitNanos(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.timeout(e);
        } finally {
            waiting--;
            lock.unlock();
        }
    }
}
