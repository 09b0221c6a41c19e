package dev.kaptan.robustness.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The immutable state of the etcd model.
 *
 * @param compacted the compacted revision; reads below it are rejected
 * @param leases each lease's TTL in seconds, by ID
 */
public record ModelState(
        long revision,
        long compacted,
        SortedMap<String, ModelKeyValue> items,
        Map<Long, Long> leases) {

    public ModelState {
        items = Collections.unmodifiableSortedMap(new TreeMap<>(items));
        leases = Map.copyOf(leases);
    }

    /**
     * Returns the state of an empty store. Its revision is 1, and its first write gets revision 2.
     */
    public static ModelState initial() {
        return new ModelState(1, 0, new TreeMap<>(), Map.of());
    }

    public List<ModelKeyValue> in(KeySpan span) {
        if (span.end().isEmpty()) {
            var keyValue = items.get(span.key());
            return keyValue == null ? List.of() : List.of(keyValue);
        }
        return items.tailMap(span.key()).values().stream()
                .takeWhile(keyValue -> span.contains(keyValue.key()))
                .toList();
    }

    public List<ModelKeyValue> attachedTo(long lease) {
        return items.values().stream().filter(keyValue -> keyValue.lease() == lease).toList();
    }

    public ModelState withLeases(Map<Long, Long> others) {
        return new ModelState(revision, compacted, items, others);
    }

    public ModelState withCompacted(long floor) {
        return new ModelState(revision, Math.max(compacted, floor), items, leases);
    }

    /** Returns the state after the given key changes. */
    public ModelState after(List<ModelEvent> changes) {
        var next = new TreeMap<>(items);
        long newest = revision;
        for (var modelEvent : changes) {
            newest = Math.max(newest, modelEvent.revision());
            switch (modelEvent) {
                case ModelEvent.Written(var keyValue, var before) ->
                        next.put(keyValue.key(), keyValue);
                case ModelEvent.Removed(var key, var at, var before) -> next.remove(key);
            }
        }
        return new ModelState(newest, compacted, next, leases);
    }
}
