package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.cache.ObjectSelection.FieldRequirement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Indexes watchers so that an event is offered only to those that may match it. For example, a Pod
 * event is offered to one kubelet's watch rather than to 5,000. Not thread-safe.
 */
final class IndexedWatchers {

    /** A group of watchers that require the same field value or share a key prefix. */
    private sealed interface WatcherBucket {
        record ByField(int index, String value) implements WatcherBucket {}

        record ByPrefix(String prefix) implements WatcherBucket {}
    }

    private final String resourcePrefix;
    private final Map<WatcherBucket, Set<CacheWatcher>> buckets = new HashMap<>();

    IndexedWatchers(String resourcePrefix) {
        this.resourcePrefix = resourcePrefix;
    }

    void add(CacheWatcher cacheWatcher) {
        buckets.computeIfAbsent(bucketOf(cacheWatcher), bucket -> new LinkedHashSet<>())
                .add(cacheWatcher);
    }

    /** Returns whether the watcher was present. */
    boolean remove(CacheWatcher cacheWatcher) {
        WatcherBucket bucket = bucketOf(cacheWatcher);
        Set<CacheWatcher> members = buckets.get(bucket);
        boolean removed = members != null && members.remove(cacheWatcher);
        buckets.remove(bucket, Set.of());
        return removed;
    }

    private static WatcherBucket bucketOf(CacheWatcher cacheWatcher) {
        for (FieldRequirement term : cacheWatcher.selection().fields()) {
            if (!term.negated()) {
                return new WatcherBucket.ByField(term.index(), term.value());
            }
        }
        return new WatcherBucket.ByPrefix(cacheWatcher.selection().prefix());
    }

    void offer(CacheEvent event) {
        if (buckets.isEmpty()) {
            return;
        }
        for (WatcherBucket bucket : affectedBuckets(event)) {
            buckets.getOrDefault(bucket, Set.of()).forEach(member -> member.offer(event));
        }
    }

    private Set<WatcherBucket> affectedBuckets(CacheEvent event) {
        var concerned = new LinkedHashSet<WatcherBucket>();
        concerned.add(new WatcherBucket.ByPrefix(resourcePrefix));
        for (CachedObject object : states(event)) {
            int namespaceEnd = object.key().lastIndexOf('/') + 1;
            concerned.add(new WatcherBucket.ByPrefix(object.key().substring(0, namespaceEnd)));
            for (int i = 0; i < object.fields().size(); i++) {
                concerned.add(new WatcherBucket.ByField(i, object.fields().get(i)));
            }
        }
        return concerned;
    }

    private static List<CachedObject> states(CacheEvent event) {
        var states = new ArrayList<CachedObject>(2);
        addIfKnown(states, event.previous());
        addIfKnown(states, event.current());
        return states;
    }

    private static void addIfKnown(List<CachedObject> states, @Nullable CachedObject object) {
        if (object != null) {
            states.add(object);
        }
    }

    /** Terminates the watchers whose next event is at or before this revision. */
    void terminateIfBehind(long revision) {
        forEach(member -> member.terminateIfBehind(revision));
    }

    void forEach(Consumer<CacheWatcher> action) {
        buckets.values().forEach(members -> members.forEach(action));
    }

    void endAll() {
        forEach(CacheWatcher::end);
        buckets.clear();
    }
}
