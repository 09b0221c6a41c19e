package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.cache.ObjectSelection.FieldRequirement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Indexes watches, so that an event only visits those that it may concern: five thousand agents
 * that watch the Pods of their own node cost nothing for Pods of other nodes. Not thread-safe.
 */
final class IndexedWatchers {

    /** Subscribers that require a field to have a value, or that share a prefix. */
    private sealed interface WatcherBucket {
        record ByField(int index, String value) implements WatcherBucket {}

        record ByPrefix(String prefix) implements WatcherBucket {}
    }

    private final String resourcePrefix;
    private final Map<WatcherBucket, Set<CacheWatcher>> buckets = new HashMap<>();

    IndexedWatchers(String resourcePrefix) {
        this.resourcePrefix = resourcePrefix;
    }

    void add(CacheWatcher subscription) {
        buckets.computeIfAbsent(bucketOf(subscription), bucket -> new LinkedHashSet<>())
                .add(subscription);
    }

    void remove(CacheWatcher subscription) {
        WatcherBucket bucket = bucketOf(subscription);
        Set<CacheWatcher> members = buckets.get(bucket);
        if (members != null && members.remove(subscription) && members.isEmpty()) {
            buckets.remove(bucket);
        }
    }

    private static WatcherBucket bucketOf(CacheWatcher subscription) {
        for (FieldRequirement term : subscription.selection().fields()) {
            if (!term.negated()) {
                return new WatcherBucket.ByField(term.index(), term.value());
            }
        }
        return new WatcherBucket.ByPrefix(subscription.selection().prefix());
    }

    void offer(CacheEvent event) {
        if (buckets.isEmpty()) {
            return;
        }
        for (WatcherBucket bucket : concerned(event)) {
            buckets.getOrDefault(bucket, Set.of()).forEach(member -> member.offer(event));
        }
    }

    private Set<WatcherBucket> concerned(CacheEvent event) {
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

    /** Cuts off watchers whose next event is of this revision or an older one. */
    void cutOffBehind(long revision) {
        buckets.values()
                .forEach(members -> members.forEach(member -> member.cutOffBehind(revision)));
    }

    void endAll() {
        buckets.values().forEach(members -> members.forEach(CacheWatcher::end));
        buckets.clear();
    }
}
