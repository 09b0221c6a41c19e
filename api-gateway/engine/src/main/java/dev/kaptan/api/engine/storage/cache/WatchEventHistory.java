package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The recent events of a resource, with the cache state after each. Always keeps the newest {@value
 * #MIN_EVENTS} events, except under memory pressure. Keeps up to {@value #MAX_EVENTS} events for
 * {@value #FRESH_SECONDS} seconds (upstream's {@code eventFreshDuration}). Not thread-safe.
 */
final class WatchEventHistory {

    static final int MIN_EVENTS = 100;
    static final int MAX_EVENTS = 5_000;
    static final long FRESH_SECONDS = 75;

    private record HistoryEntry(
            CacheEvent event, OrderStatisticTree<String, CachedObject> after, long nanoTime) {
        CacheSnapshot state() {
            return new CacheSnapshot(event.revision(), after);
        }
    }

    private final ArrayDeque<HistoryEntry> entries = new ArrayDeque<>();
    private CacheSnapshot start;
    private long bytes;

    /** Creates an empty history that begins at the given state. */
    WatchEventHistory(CacheSnapshot start) {
        this.start = start;
    }

    /** Returns the oldest revision from which a watch can start. */
    long oldest() {
        return start.revision();
    }

    /** Returns the approximate retained size of the events. */
    long bytes() {
        return bytes;
    }

    /** Adds an event. The history releases it later, so the caller must not. */
    void add(CacheEvent event, OrderStatisticTree<String, CachedObject> after, long nanoTime) {
        entries.addLast(new HistoryEntry(event, after, nanoTime));
        bytes += event.bytes();
        long stale = nanoTime - FRESH_SECONDS * 1_000_000_000L;
        while (entries.size() > MAX_EVENTS
                || (entries.size() > MIN_EVENTS && entries.element().nanoTime() - stale < 0)) {
            evictOldest();
        }
    }

    /** Drops the oldest event; returns false if there is none. */
    boolean evictOldest() {
        HistoryEntry oldest = entries.poll();
        if (oldest == null) {
            return false;
        }
        start = oldest.state();
        bytes -= oldest.event().bytes();
        oldest.event().release();
        return true;
    }

    void clear() {
        while (evictOldest()) {}
    }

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

    /** Returns the state at a revision, or null if the revision is older than the history. */
    @Nullable CacheSnapshot at(long revision) {
        if (revision < start.revision()) {
            return null;
        }
        Iterator<HistoryEntry> backwards = entries.descendingIterator();
        while (backwards.hasNext()) {
            HistoryEntry historyEntry = backwards.next();
            if (historyEntry.event().revision() <= revision) {
                return new CacheSnapshot(revision, historyEntry.after());
            }
        }
        return new CacheSnapshot(revision, start.objects());
    }
}
