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
 * The resources that are served, which change while the server runs. Each change replaces the whole
 * snapshot: a request that took one works on it to its end.
 */
public final class ResourceRegistry implements AutoCloseable {

    private final StorageContext storage;
    private volatile ServedResources current;

    public ResourceRegistry(Kinds kinds, KeyValueStore store, ValueTransformer values) {
        this.storage = new StorageContext(store, values);
        this.current = ServedResources.of(kinds, storage, null);
    }

    /** The resources at this moment. */
    public ServedResources current() {
        return current;
    }

    /**
     * Serves other kinds from now on. Resources whose declarations stay the same objects keep their
     * caches and watches; watches of all others end, so that their clients list again.
     *
     * @param change of the kinds that are served now; is called once
     * @throws IllegalArgumentException where two kinds have the same group, version and kind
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
     * Works on the objects of a kind that is not served.
     *
     * @param work must not keep the resource
     */
    public <T> T withUnserved(Kind kind, Function<ServedResource, T> work) {
        ServedResources alone = ServedResources.of(new Kinds(List.of(kind)), storage, null);
        try {
            return work.apply(alone.require(kind.group(), kind.version(), kind.plural()));
        } finally {
            alone.stored().forEach(StoredResource::close);
        }
    }

    /** Waits until other resources than {@code known} are served, or the time is over. */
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
