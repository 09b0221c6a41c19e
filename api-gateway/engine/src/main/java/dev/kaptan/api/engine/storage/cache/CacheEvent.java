package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A change of one object. Frames are encoded once for all watchers. Its memory counts from its
 * creation until the window and all queues have let go of it.
 */
final class CacheEvent {

    private record FrameKey(WatchEventType type, WatchEventEncoder form) {}

    /** The event itself, and the way to the object that the tree copies for each change. */
    private static final int OWN_BYTES = 1024;

    private final long revision;
    private final @Nullable CachedObject previous;
    private final @Nullable CachedObject current;
    private final EventMemoryBudget.ResourceShare memory;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** Weak: frames live while a watcher writes them, not as long as the window. */
    private final Map<FrameKey, WeakReference<byte[]>> frames = HashMap.newHashMap(1);

    /**
     * An event that its maker holds.
     *
     * @param current null where the object was deleted
     * @param previous null where the object was created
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
        memory.take(bytes());
    }

    /** What it keeps from being collected, roughly. */
    long bytes() {
        return OWN_BYTES + bytes(previous) + bytes(current);
    }

    private static long bytes(@Nullable CachedObject object) {
        return object == null ? 0 : object.stored().length;
    }

    void hold() {
        holders.incrementAndGet();
    }

    void release() {
        if (holders.decrementAndGet() == 0) {
            memory.giveBack(bytes());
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

    /** What the event is to a watcher of the selection, null where it is nothing. */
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
            throw new IllegalStateException("a deletion is shown as DELETED only");
        }
        return current;
    }
}
