package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Holds the served resources, which can change at run time. Each change replaces the whole
 * snapshot, and a request uses one snapshot until it completes.
 */
public final class ResourceRegistry implements AutoCloseable {

    private final StorageContext storage;
    private volatile ServedResources current;

    public ResourceRegistry(Kinds kinds, KeyValueStore store, ValueTransformer values) {
        this.storage = new StorageContext(store, values);
        this.current = ServedResources.of(kinds, storage, null);
    }

    /** Returns the current snapshot. */
    public ServedResources current() {
        return current;
    }

    /**
     * Changes the served kinds. Resources whose {@code Kind} instances are unchanged keep their
     * caches and watches. All other watches end, so that their clients relist.
     *
     * @param change transforms the current kinds; called once
     * @throws IllegalArgumentException if two kinds have the same group, version and kind
     */
    public synchronized void change(UnaryOperator<Kinds> change) {
        ServedResources before = current;
        ServedResources after = ServedResources.of(change.apply(before.kinds()), storage, before);
        current = after;
        notifyAll();
        after.warmUp();
        Set<StoredResource> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        kept.addAll(after.stored());
        before.stored().stream()
                .filter(each -> !kept.contains(each))
                .forEach(StoredResource::close);
    }

    /**
     * Runs a function on the objects of a kind that is not served.
     *
     * @param work must not retain the resource
     */
    public <T> T withUnserved(Kind kind, Function<ServedResource, T> work) {
        ServedResources alone = ServedResources.of(new Kinds(List.of(kind)), storage, null);
        try {
            return work.apply(alone.require(kind.group(), kind.version(), kind.plural()));
        } finally {
            alone.stored().forEach(StoredResource::close);
        }
    }

    /** Waits until the snapshot differs from {@code known} or the timeout expires. */
    public synchronized ServedResources awaitOtherThan(ServedResources known, Duration atMost)
            throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        for (long left = atMost.toMillis(); current == known && left > 0; ) {
            wait(left);
            left = Duration.ofNanos(end - System.nanoTime()).toMillis();
        }
        return current;
    }

    @Override
    public synchronized void close() {
        current.stored().forEach(StoredResource::close);
    }
}
