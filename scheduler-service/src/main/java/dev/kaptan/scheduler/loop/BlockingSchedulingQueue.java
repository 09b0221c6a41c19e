package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.queue.QueueSizes;
import dev.kaptan.scheduler.queue.QueuedPod;
import dev.kaptan.scheduler.queue.SchedulingQueue;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A thread-safe wrapper of the scheduling queue, shared by informers, binders and the scheduling
 * loop. {@link #take} blocks until the next Pod is due, without polling.
 */
final class BlockingSchedulingQueue {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final SchedulingQueue queue;
    private final InstantSource clock;

    BlockingSchedulingQueue(SchedulingQueue queue, InstantSource clock) {
        this.queue = queue;
        this.clock = clock;
    }

    /** Blocks until a Pod is ready to be scheduled. */
    QueuedPod take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            @Nullable QueuedPod pod = queue.poll();
            while (pod == null) {
                changed.awaitNanos(nanosUntil(queue.nextDue()));
                pod = queue.poll();
            }
            return pod;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the nanoseconds until the given time, plus 1 ms so that the wait does not end early.
     * Null means forever.
     */
    private long nanosUntil(@Nullable Instant due) {
        return due == null
                ? Long.MAX_VALUE
                : Duration.between(clock.instant(), due).plusMillis(1).toNanos();
    }

    void put(CachedPod pod) {
        change(() -> queue.put(pod));
    }

    void remove(String uid) {
        change(() -> queue.remove(uid));
    }

    void done(String uid) {
        change(() -> queue.done(uid));
    }

    void unschedulable(String uid, Set<ClusterEvent> helpedBy) {
        change(() -> queue.unschedulable(uid, helpedBy));
    }

    void retry(String uid) {
        change(() -> queue.retry(uid));
    }

    void onEvents(Collection<ClusterEvent> events) {
        if (!events.isEmpty()) {
            change(() -> events.forEach(queue::onEvent));
        }
    }

    boolean isIdle() {
        lock.lock();
        try {
            return queue.isIdle();
        } finally {
            lock.unlock();
        }
    }

    QueueSizes sizes() {
        lock.lock();
        try {
            return queue.sizes();
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }
}
