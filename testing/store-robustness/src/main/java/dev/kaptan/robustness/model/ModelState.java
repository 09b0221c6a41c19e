package dev.kaptan.robustness.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys as of a revision, and the leases by identifier with their time to live in seconds.
 * Immutable.
 *
 * @param compacted reads below this revision are refused
 */
public record ModelState(
        long revision, long compacted, SortedMap<String, ModelKeyValue> items, Map<Long, Long> leases) {

    public ModelState {
        items = Collections.unmodifiableSortedMap(new TreeMap<>(items));
        leases = Map.copyOf(leases);
    }

    /** A store that was never written to: its first revision is 1, its first write 2. */
    public static ModelState fresh() {
        return new ModelState(1, 0, new TreeMap<>(), Map.of());
    }

    public List<ModelKeyValue> in(KeySpan span) {
        if (span.end().isEmpty()) {
            var item = items.get(span.key());
            return item == null ? List.of() : List.of(item);
        }
        return items.tailMap(span.key()).values().stream()
                .takeWhile(item -> span.contains(item.key()))
                .toList();
    }

    public List<ModelKeyValue> attachedTo(long lease) {
        return items.values().stream().filter(item -> item.lease() == lease).toList();
    }

    public ModelState withLeases(Map<Long, Long> others) {
        return new ModelState(revision, compacted, items, others);
    }

    public ModelState withCompacted(long floor) {
        return new ModelState(revision, Math.max(compacted, floor), items, leases);
    }

    /** Applies changes that were computed elsewhere. */
    public ModelState after(List<ModelEvent> changes) {
        var next = new TreeMap<>(items);
        long newest = revision;
        for (var change : changes) {
            newest = Math.max(newest, change.revision());
            switch (change) {
                case ModelEvent.Written(var item, var before) -> next.put(item.key(), item);
                case ModelEvent.Removed(var key, var at, var before) -> next.remove(key);
            }
        }
        return new ModelState(newest, compacted, next, leases);
    }
}
