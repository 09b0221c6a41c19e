package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An in-process store for tests and embedded servers. It keeps every revision until {@link
 * #compact}. Expired entries are removed by {@link #expire} and on every write.
 */
public final class InMemoryKeyValueStore implements KeyValueStore {

    /** The event at one revision, including the previous entry. */
    private record HistoryEntry(long revision, Event event) {}

    private final Clock clock;
    private final NavigableMap<String, Entry> entries = new TreeMap<>();
    private final Map<String, Instant> expiries = new HashMap<>();
    private final List<HistoryEntry> history = new ArrayList<>();
    private final List<InMemoryWatch> watches = new CopyOnWriteArrayList<>();
    private long revision = 1;
    private long compacted;

    /** No entry expires before this time. */
    private Instant nextExpiry = Instant.MAX;

    public InMemoryKeyValueStore(Clock clock) {
        this.clock = clock;
    }

    @Override
    public synchronized @Nullable Entry get(String key) {
        expire();
        return entries.get(key);
    }

    @Override
    public synchronized RangeResult list(
            String prefix, @Nullable String startAfter, int limit, long atRevision) {
        expire();
        var range =
                range(atRevision == 0 ? entries : entriesAt(atRevision), prefix, startAfter)
                        .values();
        int taken = limit == 0 ? range.size() : Math.min(limit, range.size());
        return new RangeResult(
                range.stream().limit(taken).toList(),
                atRevision == 0 ? revision : atRevision,
                taken < range.size(),
                range.size() - taken);
    }

    private static NavigableMap<String, Entry> range(
            NavigableMap<String, Entry> from, String prefix, @Nullable String startAfter) {
        String end = prefix + Character.MAX_VALUE;
        return startAfter == null || startAfter.compareTo(prefix) < 0
                ? from.subMap(prefix, true, end, false)
                : from.subMap(startAfter, false, end, false);
    }

    /** Reconstructs a past state by undoing every change after the revision. */
    private NavigableMap<String, Entry> entriesAt(long desired) {
        requireRetained(desired);
        var past = new TreeMap<>(entries);
        for (HistoryEntry historyEntry : history.reversed()) {
            if (historyEntry.revision() <= desired) {
                break;
            }
            undo(past, historyEntry.event());
        }
        return past;
    }

    private static void undo(Map<String, Entry> past, Event event) {
        switch (event) {
            case Event.Put(Entry entry, @Nullable Entry previous) -> {
                if (previous == null) {
                    past.remove(entry.key());
                } else {
                    past.put(entry.key(), previous);
                }
            }
            case Event.Delete(String key, long revision, Entry previous) -> past.put(key, previous);
        }
    }

    private void requireRetained(long desired) {
        if (desired < compacted) {
            throw StoreException.compacted(desired, null);
        }
        if (desired > revision) {
            throw StoreException.rejected("revision " + desired + " is in the future", null);
        }
    }

    @Override
    public synchronized long currentRevision() {
        expire();
        return revision;
    }

    @Override
    public synchronized WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        expire();
        Entry previous = entries.get(key);
        if (revisionOf(previous) != expectedModRevision) {
            return new WriteOutcome.Conflict(previous);
        }
        revision++;
        long created = previous == null ? revision : previous.createRevision();
        Entry entry = new Entry(key, value, created, revision);
        entries.put(key, entry);
        expiries.remove(key);
        recordEvent(new Event.Put(entry, previous));
        return new WriteOutcome.Done(revision);
    }

    @Override
    public synchronized WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        WriteOutcome outcome = put(key, value, expectedModRevision);
        if (outcome instanceof WriteOutcome.Done) {
            var expiry = clock.instant().plusSeconds(ttlSeconds);
            expiries.put(key, expiry);
            nextExpiry = expiry.isBefore(nextExpiry) ? expiry : nextExpiry;
        }
        return outcome;
    }

    @Override
    public synchronized WriteOutcome delete(String key, long expectedModRevision) {
        expire();
        Entry previous = entries.get(key);
        if (previous == null || previous.modRevision() != expectedModRevision) {
            return new WriteOutcome.Conflict(previous);
        }
        remove(previous);
        return new WriteOutcome.Done(revision);
    }

    private void remove(Entry previous) {
        revision++;
        entries.remove(previous.key());
        expiries.remove(previous.key());
        recordEvent(new Event.Delete(previous.key(), revision, previous));
    }

    private static long revisionOf(@Nullable Entry entry) {
        return entry == null ? 0 : entry.modRevision();
    }

    /** Deletes the entries whose TTL has expired. */
    public synchronized void expire() {
        if (expiries.isEmpty() || clock.instant().isBefore(nextExpiry)) {
            return;
        }
        Instant now = clock.instant();
        Iterator<Map.Entry<String, Instant>> due = expiries.entrySet().iterator();
        var dead = new ArrayList<Entry>();
        while (due.hasNext()) {
            var next = due.next();
            Entry entry = entries.get(next.getKey());
            if (entry != null && !next.getValue().isAfter(now)) {
                dead.add(entry);
                due.remove();
            }
        }
        dead.forEach(this::remove);
        nextExpiry = expiries.values().stream().min(Instant::compareTo).orElse(Instant.MAX);
    }

    /** Discards the history before a revision. Lists and watches at older revisions then fail. */
    public synchronized void compact(long before) {
        requireRetained(before);
        compacted = before;
        history.removeIf(historyEntry -> historyEntry.revision() <= before);
    }

    /** Returns whether every watch's listener has handled all events so far. */
    public boolean isIdle() {
        return watches.stream().allMatch(InMemoryWatch::isIdle);
    }

    /** Fails all watches, simulating a lost connection. */
    public void disconnect() {
        for (InMemoryWatch watch : watches) {
            watches.remove(watch);
            watch.fail(StoreException.unavailable("connection lost", null));
        }
    }

    private void recordEvent(Event event) {
        history.add(new HistoryEntry(revision, event));
        watches.forEach(watch -> watch.offer(revision, event));
    }

    @Override
    public synchronized AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        var watch = new InMemoryWatch(prefix, listener);
        if (startRevision <= compacted) {
            watch.fail(StoreException.compacted(startRevision, null));
            return watch;
        }
        history.stream()
                .filter(historyEntry -> historyEntry.revision() >= startRevision)
                .forEach(
                        historyEntry -> watch.offer(historyEntry.revision(), historyEntry.event()));
        watches.add(watch);
        return () -> {
            watches.remove(watch);
            watch.close();
        };
    }

    @Override
    public synchronized void requestProgress() {
        watches.forEach(watch -> watch.progress(revision));
    }

    @Override
    public void close() {
        watches.forEach(InMemoryWatch::close);
        watches.clear();
    }
}
