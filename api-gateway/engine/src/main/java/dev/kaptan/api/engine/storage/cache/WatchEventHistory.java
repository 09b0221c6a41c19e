package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The recent events of a resource with the state after each. The newest {@value #ALWAYS} are kept,
 * further ones for {@value #SECONDS} seconds (upstream's {@code eventFreshDuration}), never more
 * than {@value #MOST}; fewer where memory is short. Not safe for use by several threads.
 */
final class WatchEventHistory {

    static final int ALWAYS = 100;
    static final int MOST = 5_000;
    static final long SECONDS = 75;

    private record HistoryEntry(CacheEvent event, PersistentSortedMap<CachedObject> after, long nanoTime) {
        CacheSnapshot state() {
            return new CacheSnapshot(event.revision(), after);
        }
    }

    private final ArrayDeque<HistoryEntry> moments = new ArrayDeque<>();
    private CacheSnapshot start;
    private long bytes;

    /**
     * @param start the state before the first event
     */
    WatchEventHistory(CacheSnapshot start) {
        this.start = start;
    }

    /** Watches may begin after this revision or a later one. */
    long oldest() {
        return start.revision();
    }

    /** What its events keep from being collected, roughly. */
    long bytes() {
        return bytes;
    }

    /** Takes over the event that the caller holds. */
    void add(CacheEvent event, PersistentSortedMap<CachedObject> after, long nanoTime) {
        moments.addLast(new HistoryEntry(event, after, nanoTime));
        bytes += event.bytes();
        long stale = nanoTime - SECONDS * 1_000_000_000L;
        while (moments.size() > MOST
                || (moments.size() > ALWAYS && moments.element().nanoTime() - stale < 0)) {
            forgetOldest();
        }
    }

    /** Begins one event later; false where it has none. */
    boolean forgetOldest() {
        HistoryEntry oldest = moments.poll();
        if (oldest == null) {
            return false;
        }
        start = oldest.state();
        bytes -= oldest.event().bytes();
        oldest.event().release();
        return true;
    }

    void forgetAll() {
        while (forgetOldest()) {}
    }

    List<CacheEvent> since(long revision) {
        var newer = new ArrayList<CacheEvent>();
        Iterator<HistoryEntry> backwards = moments.descendingIterator();
        while (backwards.hasNext()) {
            CacheEvent event = backwards.next().event();
            if (event.revision() <= revision) {
                break;
            }
            newer.add(event);
        }
        return newer.reversed();
    }

    /** The state at a revision; null where it is older than the window. */
    @Nullable CacheSnapshot at(long revision) {
        if (revision < start.revision()) {
            return null;
        }
        Iterator<HistoryEntry> backwards = moments.descendingIterator();
        while (backwards.hasNext()) {
            HistoryEntry moment = backwards.next();
            if (moment.event().revision() <= revision) {
                return new CacheSnapshot(revision, moment.after());
            }
        }
        return new CacheSnapshot(revision, start.objects());
    }
}
