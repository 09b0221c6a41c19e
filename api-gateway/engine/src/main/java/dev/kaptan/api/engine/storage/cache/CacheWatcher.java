package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * The events of one watcher. A watcher that lags by more than {@value #CAPACITY} events, or whose
 * events take memory that others need, is cut off rather than waited for; its client resumes from
 * the last event it saw, or lists again.
 */
public final class CacheWatcher implements AutoCloseable {

    static final int CAPACITY = 5_000;

    /** An event as this watcher sees it. */
    public record DeliveredEvent(WatchEventType type, LazyFrame event) {}

    /** An event that is encoded on first use. */
    public interface LazyFrame {
        byte[] frame(WatchEventEncoder form);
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

    /**
     * @param initial the state to hand out first, null where only events were asked for
     * @param start only events after this revision are delivered
     */
    CacheWatcher(WatchCache cache, ObjectSelection selection, @Nullable CacheSnapshot initial, long start) {
        this.cache = cache;
        this.selection = selection;
        this.initial = initial;
        this.start = start;
        this.shownStart = initial == null ? start : initial.revision();
    }

    /**
     * Objects that exist at the beginning, if they were asked for. They are handed out once: a
     * watch that runs for hours keeps no old state.
     */
    public List<CachedObject> takeInitial() {
        CacheSnapshot state = initial;
        initial = null;
        return state == null ? List.of() : state.list(selection, "", 0).objects();
    }

    /** The revision that the watch begins after; that of the state which is handed out first. */
    public long start() {
        return shownStart;
    }

    ObjectSelection selection() {
        return selection;
    }

    /** Events that happened before the subscription; they do not count as lag. */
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
                event.hold();
                queue.add(new QueuedEvent(type, event));
                arrived.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** The next event; null where none came in time or the subscription ended. */
    public @Nullable DeliveredEvent poll(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (queue.isEmpty() && !ended && left > 0) {
                left = arrived.awaitNanos(left);
            }
            return taken(queue.poll());
        } finally {
            lock.unlock();
        }
    }

    private static @Nullable DeliveredEvent taken(@Nullable QueuedEvent next) {
        if (next == null) {
            return null;
        }
        next.event().release();
        return new DeliveredEvent(next.type(), form -> next.event().frame(next.type(), form));
    }

    /** Ends the watch where its next event is of this revision or an older one. */
    void cutOffBehind(long revision) {
        lock.lock();
        try {
            QueuedEvent next = queue.peek();
            if (next != null && next.event().revision() <= revision) {
                end();
                forget();
            }
        } finally {
            lock.unlock();
        }
    }

    private void forget() {
        queue.forEach(waiting -> waiting.event().release());
        queue.clear();
    }

    public boolean idle() {
        lock.lock();
        try {
            return queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Whether no further event will come. */
    public boolean ended() {
        lock.lock();
        try {
            return ended && queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * The revision up to which everything was polled; 0 while events are waiting, and once it has
     * ended: events that came since are unknown here. Bookmarks carry it.
     */
    public long caughtUpTo() {
        return cache.withRevision(
                (LongSupplier revision) -> idle() && !ended() ? revision.getAsLong() : 0L);
    }

    /** Takes no further events; those that came are still handed out. */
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
            forget();
        } finally {
            lock.unlock();
        }
    }
}
