package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.helpers.collection.OrderStatisticTree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The immutable state of a resource at one revision. */
public record CacheSnapshot(long revision, OrderStatisticTree<String, CachedObject> objects) {

    /**
     * One page of a list.
     *
     * @param next the first key of the next page; null on the last page
     * @param remaining the number of objects after this page; known only if there are no selectors
     */
    public record ListSlice(List<CachedObject> objects, @Nullable String next, long remaining) {}

    /** Reads a past state from the store. Returns null if the revision was compacted. */
    public static @Nullable CacheSnapshot read(
            KeyValueStore store, String prefix, long revision, EntryDecoder decoder) {
        try {
            var entries = StoreReflector.listAll(store, prefix, revision, () -> {}).entries();
            return of(
                    revision,
                    entries.stream().map(decoder::decode).filter(Objects::nonNull).toList());
        } catch (StoreException e) {
            if (e.reason() == StoreException.Reason.COMPACTED) {
                return null;
            }
            throw e;
        }
    }

    static CacheSnapshot of(long revision, List<CachedObject> objects) {
        // The store orders keys by their UTF-8 bytes, which is not always the order of Strings.
        var sorted = objects.stream().sorted(Comparator.comparing(CachedObject::key)).toList();
        var keys = sorted.stream().map(CachedObject::key).toList();
        return new CacheSnapshot(
                revision, OrderStatisticTree.ofSorted(String::compareTo, keys, sorted));
    }

    /** Returns an earlier state, given the events since its revision, oldest first. */
    CacheSnapshot before(long earlier, List<CacheEvent> events) {
        var state = objects;
        for (CacheEvent event : events.reversed()) {
            CachedObject previous = event.previous();
            state =
                    previous == null
                            ? state.remove(Objects.requireNonNull(event.current()).key())
                            : state.put(previous.key(), previous);
        }
        return new CacheSnapshot(earlier, state);
    }

    public @Nullable CachedObject get(String key) {
        return objects.get(key);
    }

    /** Returns whether both snapshots have the same objects, regardless of their revisions. */
    public boolean hasSameObjects(CacheSnapshot other) {
        return objects == other.objects;
    }

    /** Returns all objects whose key starts with the prefix, in key order. */
    public List<CachedObject> all(String prefix) {
        return list(ObjectSelection.all(prefix), "", 0).objects();
    }

    /**
     * Returns the selected objects in key order.
     *
     * @param from the first key; empty to start at the beginning
     * @param limit the maximum number of objects; 0 for all
     */
    public ListSlice list(ObjectSelection selection, String from, int limit) {
        String start = from.compareTo(selection.prefix()) < 0 ? selection.prefix() : from;
        var listSlice = new ArrayList<CachedObject>();
        var next = new String[1];
        objects.visit(
                start,
                selection.end(),
                object -> {
                    if (!selection.contains(object)) {
                        return true;
                    }
                    if (limit > 0 && listSlice.size() == limit) {
                        next[0] = object.key();
                        return false;
                    }
                    listSlice.add(object);
                    return true;
                });
        return new ListSlice(listSlice, next[0], remaining(selection, next[0]));
    }

    private long remaining(ObjectSelection selection, @Nullable String next) {
        return next == null ? 0 : objects.count(next, selection.end());
    }
}
