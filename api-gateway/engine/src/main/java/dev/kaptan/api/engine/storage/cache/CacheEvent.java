package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A change to one object. It is encoded once for all watchers, and counts against the memory budget
 * until the event history and all watcher queues release it.
 */
final class CacheEvent {

    private record FrameKey(WatchEventType type, WatchEventEncoder form) {}

    /** The estimated size of an event without the JSON of its objects. */
    private static final int OVERHEAD_BYTES = 1024;

    private final long revision;
    private final @Nullable CachedObject previous;
    private final @Nullable CachedObject current;
    private final EventMemoryBudget.ResourceShare memory;
    private final AtomicInteger refCount = new AtomicInteger(1);
    private final AtomicInteger recipients = new AtomicInteger();

    /**
     * The encoded forms of this event, held weakly so that they are freed once no watcher is
     * sending them.
     */
    private final Map<FrameKey, WeakReference<byte[]>> frames = HashMap.newHashMap(1);

    /**
     * Creates an event with a reference count of one, which the caller must release.
     *
     * @param current null if the object was deleted
     * @param previous null if the object was created
     */
    CacheEvent(
            long revision,
            @Nullable CachedObject previous,
            @Nullable CachedObject current,
            EventMemoryBudget.ResourceShare memory) {
        this.revision = revision;
        this.previous = previous;
        this.current = current;
        this.memory = memory;
        memory.allocate(bytes());
    }

    /** Returns the approximate retained size. */
    long bytes() {
        return OVERHEAD_BYTES + bytes(previous) + bytes(current);
    }

    private static long bytes(@Nullable CachedObject object) {
        return object == null ? 0 : object.stored().length;
    }

    /** Retains the event for one more watcher. */
    void retain() {
        refCount.incrementAndGet();
        recipients.incrementAndGet();
    }

    /** Returns the number of watchers that have queued this event so far. */
    int recipients() {
        return recipients.get();
    }

    void release() {
        if (refCount.decrementAndGet() == 0) {
            memory.release(bytes());
        }
    }

    long revision() {
        return revision;
    }

    @Nullable CachedObject previous() {
        return previous;
    }

    @Nullable CachedObject current() {
        return current;
    }

    /**
     * Returns the event type as seen by a watcher with this selection, or null if the object
     * matches neither before nor after the change.
     */
    @Nullable WatchEventType typeFor(ObjectSelection selection) {
        boolean before = previous != null && selection.contains(previous);
        boolean now = current != null && selection.contains(current);
        if (now) {
            return before ? WatchEventType.MODIFIED : WatchEventType.ADDED;
        }
        return before ? WatchEventType.DELETED : null;
    }

    synchronized byte[] frame(WatchEventType type, WatchEventEncoder form) {
        var key = new FrameKey(type, form);
        var reference = frames.get(key);
        byte[] frame = reference == null ? null : reference.get();
        if (frame == null) {
            frame = form.frame(type, shown(type));
            frames.put(key, new WeakReference<>(frame));
        }
        return frame;
    }

    private CachedObject shown(WatchEventType type) {
        if (type == WatchEventType.DELETED && previous != null) {
            return previous.deletedAt(revision);
        }
        if (current == null) {
            throw new IllegalStateException("a deletion can only be sent as DELETED");
        }
        return current;
    }
}
