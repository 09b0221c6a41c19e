package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Finds the watches that match a key. Watches on the same range share an entry, and single-key
 * watches are found by hash, so ten thousand watchers on a few ranges are cheap.
 */
final class WatchIndex {

    private final Map<KeyRange, Map<RangeWatch, WatchSubscriber>> singles = new HashMap<>();
    private final Map<KeyRange, Map<RangeWatch, WatchSubscriber>> ranges = new HashMap<>();

    void add(RangeWatch watch, WatchSubscriber subscriber) {
        mapFor(watch.range())
                .computeIfAbsent(watch.range(), range -> new LinkedHashMap<>())
                .put(watch, subscriber);
    }

    void remove(RangeWatch watch) {
        mapFor(watch.range())
                .computeIfPresent(
                        watch.range(),
                        (range, group) -> {
                            group.remove(watch);
                            return group.isEmpty() ? null : group;
                        });
    }

    boolean isEmpty() {
        return singles.isEmpty() && ranges.isEmpty();
    }

    int size() {
        return count(singles) + count(ranges);
    }

    void forKey(byte[] key, BiConsumer<RangeWatch, WatchSubscriber> visitor) {
        if (!singles.isEmpty()) {
            var group = singles.get(KeyRange.single(key));
            if (group != null) {
                group.forEach(visitor);
            }
        }
        ranges.forEach((range, group) -> {
            if (range.contains(key)) {
                group.forEach(visitor);
            }
        });
    }

    void forAll(BiConsumer<RangeWatch, WatchSubscriber> visitor) {
        singles.values().forEach(group -> group.forEach(visitor));
        ranges.values().forEach(group -> group.forEach(visitor));
    }

    private Map<KeyRange, Map<RangeWatch, WatchSubscriber>> mapFor(KeyRange range) {
        return range.isSingle() ? singles : ranges;
    }

    private static int count(Map<KeyRange, Map<RangeWatch, WatchSubscriber>> side) {
        return side.values().stream().mapToInt(Map::size).sum();
    }
}
