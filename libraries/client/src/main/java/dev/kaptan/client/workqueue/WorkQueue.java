package dev.kaptan.client.workqueue;

import dev.kaptan.helpers.time.Backoff;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A work queue with client-go's guarantees: a key is queued at most once and is processed by one
 * worker at a time. A key that is added while being processed is processed again afterwards.
 *
 * @param <K> the key type, which must have value equality
 */
public final class WorkQueue<K> {
    private final Backoff backoff;
    private final DelayScheduler delayer;
    private final InstantSource clock;
    private final WorkQueueMetrics metrics;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ready = lock.newCondition();
    private final Queue<K> waiting = new ArrayDeque<>();
    private final Map<K, Instant> dirty = new HashMap<>();
    private final Set<K> processing = new HashSet<>();
    private final Map<K, Integer> failures = new HashMap<>();
    private final Map<K, Instant> delayed = new HashMap<>();
    private Runnable onReady = () -> {};
    private boolean closed;

    public WorkQueue(
            Backoff backoff,
            DelayScheduler delayer,
            InstantSource clock,
            WorkQueueMetrics metrics) {
        this.backoff = backoff;
        this.delayer = delayer;
        this.clock = clock;
        this.metrics = metrics;
    }

    /**
     * Runs an action once for each key that is or becomes ready, so that a {@link #take} for each
     * run never blocks. The action runs under the queue's lock.
     */
    void onEachReadyKey(Runnable action) {
        lock.lock();
        try {
            onReady = action;
            waiting.forEach(key -> action.run());
        } finally {
            lock.unlock();
        }
    }

    /** Adds a key for immediate processing. */
    public void add(K key) {
        lock.lock();
        try {
            if (closed || dirty.putIfAbsent(key, clock.instant()) != null) {
                return;
            }
            metrics.added();
            if (!processing.contains(key)) {
                enqueue(key);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Adds a key after a delay. If the key is already scheduled, the earlier time applies. */
    public void addAfter(K key, Duration delay) {
        if (delay.isNegative() || delay.isZero()) {
            add(key);
            return;
        }
        var due = clock.instant().plus(delay);
        lock.lock();
        try {
            var before = delayed.get(key);
            if (closed || (before != null && !before.isAfter(due))) {
                return;
            }
            delayed.put(key, due);
        } finally {
            lock.unlock();
        }
        delayer.after(delay, () -> onDelayElapsed(key, due));
    }

    /** Adds a key after a backoff that doubles with every call until {@link #forget}. */
    public void retry(K key) {
        metrics.retried();
        addAfter(key, backoff.after(countFailure(key)));
    }

    private int countFailure(K key) {
        lock.lock();
        try {
            return failures.merge(key, 1, Integer::sum) - 1;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of retries of the key since the last {@link #forget}. */
    public int retries(K key) {
        lock.lock();
        try {
            return failures.getOrDefault(key, 0);
        } finally {
            lock.unlock();
        }
    }

    /** Resets the backoff of a key after success. */
    public void forget(K key) {
        lock.lock();
        try {
            failures.remove(key);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Blocks until a key is available; the caller must then call {@link #done}.
     *
     * @return the key, or null if the queue is closed
     */
    public @Nullable K take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (waiting.isEmpty() && !closed) {
                ready.await();
            }
            var key = waiting.poll();
            if (key == null || closed) {
                return null;
            }
            metrics.depth(waiting.size());
            processing.add(key);
            var since = dirty.remove(key);
            if (since != null) {
                metrics.waited(Duration.between(since, clock.instant()));
            }
            return key;
        } finally {
            lock.unlock();
        }
    }

    /** Marks a key as processed, and requeues it if it was added in the meantime. */
    public void done(K key) {
        lock.lock();
        try {
            processing.remove(key);
            if (dirty.containsKey(key) && !closed) {
                enqueue(key);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of keys that are ready for processing. */
    public int depth() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a key is ready or being processed. Delayed keys do not count. */
    boolean hasWork() {
        lock.lock();
        try {
            return !dirty.isEmpty() || !processing.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Drops all queued keys and makes blocked {@code take} calls return null. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            waiting.clear();
            dirty.clear();
            delayed.clear();
            ready.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void onDelayElapsed(K key, Instant at) {
        lock.lock();
        try {
            // Ignore this timer if the key was rescheduled for an earlier time.
            if (!delayed.remove(key, at)) {
                return;
            }
        } finally {
            lock.unlock();
        }
        add(key);
    }

    private void enqueue(K key) {
        waiting.add(key);
        metrics.depth(waiting.size());
        ready.signal();
        onReady.run();
    }
}
