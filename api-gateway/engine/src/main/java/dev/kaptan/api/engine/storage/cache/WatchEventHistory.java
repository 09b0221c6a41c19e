package dev.kaptan.api.engine.storage.cache;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The recent events of a resource. Always keeps the newest {@value #MIN_EVENTS} events, except
 * under memory pressure. Keeps up to {@value #MAX_EVENTS} events for {@value #FRESH_SECONDS}
 * seconds (upstream's {@code eventFreshDuration}). Not thread-safe.
 */
final class WatchEventHistory {

    static final int MIN_EVENTS = 100;
    static final int MAX_EVENTS = 5_000;
    static final long FRESH_SECONDS = 75;

    private record HistoryEntry(CacheEvent event, long nanoTime) {}

    private final ArrayDeque<HistoryEntry> entries = new ArrayDeque<>();
    private long oldest;
    private long bytes;

    /** Creates an empty history that begins at the given revision. */
    WatchEventHistory(long start) {
        this.oldest = start;
    }

    /** Returns the oldest revision from which a watch can start. */
    long oldest() {
        return oldest;
    }

    /** Returns the approximate retained size of the events. */
    long bytes() {
        return bytes;
    }

    /** Adds an event. The history releases it later, so the caller must not. */
    void add(CacheEvent event, long nanoTime) {
        entries.addLast(new HistoryEntry(event, nanoTime));
        bytes += event.bytes();
        evictStale(nanoTime);
    }

    /** Drops the events that are too many or too old. */
    void evictStale(long nanoTime) {
        long stale = nanoTime - FRESH_SECONDS * 1_000_000_000L;
        while (entries.size() > MAX_EVENTS
                || (entries.size() > MIN_EVENTS && entries.element().nanoTime() - stale < 0)) {
            evictOldest();
        }
    }

    /** Drops the oldest event; returns false if there is none. */
    boolean evictOldest() {
        HistoryEntry evicted = entries.poll();
        if (evicted == null) {
            return false;
        }
        oldest = evicted.event().revision();
        bytes -= evicted.event().bytes();
        evicted.event().release();
        return true;
    }

    void clear() {
        while (evictOldest()) {}
    }

    /** Returns the events after a revision, oldest first. */
    List<CacheEvent> since(long revision) {
        var newer = new ArrayList<CacheEvent>();
        Iterator<HistoryEntry> backwards = entries.descendingIterator();
        while (backwards.hasNext()) {
            CacheEvent event = backwards.next().event();
            if (event.revision() <= revision) {
                break;
            }
            newer.add(event);
        }
        return newer.reversed();
    }
}
