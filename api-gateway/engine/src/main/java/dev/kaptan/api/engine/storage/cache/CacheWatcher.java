package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The event queue of one watcher. A watcher is terminated if it lags by more than {@value
 * #CAPACITY} events, or if its queued events exceed the memory budget. Its client then resumes from
 * the last event it saw, or relists.
 */
public final class CacheWatcher implements AutoCloseable {

    static final int CAPACITY = 5_000;

    /**
     * A watch event, with the type that it has for this watcher's selectors.
     *
     * @param recipients how many watchers have received the event so far
     */
    public record DeliveredEvent(WatchEventType type, LazyFrame event, IntSupplier recipients) {}

    /** An event that is encoded on first use. */
    public interface LazyFrame {
        byte[] frame(WatchEventEncoder encoder);
    }

    private record QueuedEvent(WatchEventType type, CacheEvent event) {}

    private final WatchCache cache;
    private final ObjectSelection selection;
    private final long start;
    private final long shownStart;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final ArrayDeque<QueuedEvent> queue = new ArrayDeque<>();
    private @Nullable CacheSnapshot initial;
    private boolean ended;
    private volatile boolean expired;

    /**
     * Creates a watcher.
     *
     * @param initial the state to send first; null if only events were requested
     * @param start the revision after which events are delivered
     */
    CacheWatcher(
            WatchCache cache,
            ObjectSelection selection,
            @Nullable CacheSnapshot initial,
            long start) {
        this.cache = cache;
        this.selection = selection;
        this.initial = initial;
        this.start = start;
        this.shownStart = initial == null ? start : initial.revision();
    }

    /**
     * Returns the objects for the watch's initial events, if it requested them. Later calls return
     * an empty list, so that a long-running watch does not retain old state.
     */
    public List<CachedObject> takeInitial() {
        CacheSnapshot state = initial;
        initial = null;
        return state == null ? List.of() : state.list(selection, "", 0).objects();
    }

    /** Returns the revision of the initial state, after which the watch starts. */
    public long start() {
        return shownStart;
    }

    ObjectSelection selection() {
        return selection;
    }

    /** Enqueues past events, which are exempt from the queue's capacity limit. */
    void backlog(List<CacheEvent> events) {
        events.forEach(event -> enqueue(event, Integer.MAX_VALUE));
    }

    void offer(CacheEvent event) {
        enqueue(event, CAPACITY);
    }

    private void enqueue(CacheEvent event, int capacity) {
        if (event.revision() <= start) {
            return;
        }
        WatchEventType type = event.typeFor(selection);
        if (type == null) {
            return;
        }
        lock.lock();
        try {
            if (queue.size() >= capacity) {
                end();
            } else if (!ended) {
                event.retain();
                queue.add(new QueuedEvent(type, event));
                arrived.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next event, or null on timeout or if the watch has ended. */
    public @Nullable DeliveredEvent poll(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (queue.isEmpty() && !ended && left > 0) {
                left = arrived.awaitNanos(left);
            }
            return deliver(queue.poll());
        } finally {
            lock.unlock();
        }
    }

    private static @Nullable DeliveredEvent deliver(@Nullable QueuedEvent next) {
        if (next == null) {
            return null;
        }

        next.event().release();
        return new DeliveredEvent(
                next.type(),
                encoder -> next.event().frame(next.type(), encoder),
                next.event()::recipients);
    }

    /** Ends the watch if its next event is at or before this revision. */
    void terminateIfBehind(long revision) {
        lock.lock();
        try {
            QueuedEvent next = queue.peek();
            if (next != null && next.event().revision() <= revision) {
                end();
                clearQueue();
            }
        } finally {
            lock.unlock();
        }
    }

    private void clearQueue() {
        queue.forEach(queuedEvent -> queuedEvent.event().release());
        queue.clear();
    }

    /** Returns whether no event is queued and a thread is blocked in {@link #poll}. */
    public boolean hasBlockedReader() {
        lock.lock();
        try {
            return queue.isEmpty() && lock.hasWaiters(arrived);
        } finally {
            lock.unlock();
        }
    }

    public boolean idle() {
        lock.lock();
        try {
            return queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the watch has ended and no events remain. */
    public boolean ended() {
        lock.lock();
        try {
            return ended && queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the revision for a bookmark: the one up to which all events have been polled. Returns
     * 0 if events are still queued or the watch has ended.
     */
    public long caughtUpTo() {
        return cache.withRevision(
                (LongSupplier revision) -> idle() && !ended() ? revision.getAsLong() : 0L);
    }

    /** Ends the watch so that its client lists again, instead of resuming. */
    void expire() {
        expired = true;
        end();
    }

    public boolean isExpired() {
        return expired;
    }

    /** Stops accepting events. Queued events are still delivered. */
    public void end() {
        lock.lock();
        try {
            ended = true;
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        cache.unsubscribe(this);
        lock.lock();
        try {
            clearQueue();
        } finally {
            lock.unlock();
        }
    }
}
