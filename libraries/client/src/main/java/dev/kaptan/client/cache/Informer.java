package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** The local cache of one resource and its event handlers. */
public final class Informer<T extends HasMetadata> {
    private final WatchedResource<T> resource;
    private final SkippedObjectTracker skips;
    private final IndexedStore<T> store;
    private final List<HandlerDispatcher<T>> deliveries = new ArrayList<>();
    private final ReentrantLock order = new ReentrantLock();
    private final CountDownLatch synced = new CountDownLatch(1);

    Informer(WatchedResource<T> resource, SkippedObjectListener report) {
        this.resource = resource;
        this.skips = new SkippedObjectTracker(report);
        this.store = new IndexedStore<>(skips::failed);
    }

    /** What is mirrored. */
    public WatchedResource<T> resource() {
        return resource;
    }

    /** The mirror; empty until {@link #synced()}. */
    public Store<T> store() {
        return store;
    }

    /** Makes the store findable by an index; one of the same name is kept. */
    public Informer<T> index(CacheIndex<T> index) {
        order.lock();
        try {
            store.addIndex(index);
        } finally {
            order.unlock();
        }
        return this;
    }

    /** Adds a handler; it is told of everything that the mirror holds already, as added. */
    public Informer<T> handle(InformerEventHandler<? super T> handler) {
        order.lock();
        try {
            var delivery = new HandlerDispatcher<T>(handler, skips);
            for (T object : store.list()) {
                delivery.changed(null, object);
                skips.settle(object);
            }
            deliveries.add(delivery);
        } finally {
            order.unlock();
        }
        return this;
    }

    /** Whether the first list has been mirrored and handled. */
    public boolean synced() {
        return synced.getCount() == 0;
    }

    /** Waits for the first list; false when it did not come in time. */
    public boolean awaitSync(Duration atMost) throws InterruptedException {
        return synced.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Makes the mirror equal to a fresh list. */
    void replace(ListWatch.ListResult<T> listed) {
        order.lock();
        try {
            var gone = new HashSet<>(store.keys());
            for (T item : listed.items()) {
                gone.remove(ObjectKey.of(item));
                put(item);
            }
            for (var item : listed.undecodable()) {
                gone.remove(ObjectKey.of(item.identity()));
                skip(item);
            }
            gone.forEach(this::drop);
        } finally {
            order.unlock();
        }
        synced.countDown();
    }

    void apply(WatchEvent<T> event) {
        order.lock();
        try {
            switch (event) {
                case WatchEvent.AddedOrModified<T>(T object) -> put(object);
                case WatchEvent.Deleted<T>(T object) -> drop(object);
                case WatchEvent.DecodeFailed<T>(UndecodableObject object, boolean deleted) -> {
                    if (deleted) {
                        drop(ObjectKey.of(object.identity()));
                    } else {
                        skip(object);
                    }
                }
                case WatchEvent.Bookmark<T> position -> {}
            }
        } finally {
            order.unlock();
        }
    }

    private void put(T object) {
        // A third of an object's bytes that no controller reads; the server keeps them on update.
        object.getMetadata().setManagedFields(new ArrayList<>());
        if (resource.metadataOnly()) {
            forgetTexts(object.getMetadata());
        }
        var before = store.put(ObjectKey.of(object), object);
        deliveries.forEach(delivery -> delivery.changed(before, object));
        skips.settle(object);
    }

    /** Such mirrors hold every object of the cluster, to follow owners: the rest is dead weight. */
    private static void forgetTexts(ObjectMeta metadata) {
        metadata.setLabels(Map.of());
        metadata.setAnnotations(Map.of());
        metadata.setAdditionalProperties(Map.of());
    }

    /** The mirror keeps the last state that could be decoded. */
    private void skip(UndecodableObject object) {
        skips.failed(object.cause());
        skips.settle(object.identity());
    }

    private void drop(T last) {
        store.remove(ObjectKey.of(last));
        deliveries.forEach(delivery -> delivery.deleted(last));
        skips.settleDeleted(ObjectKey.of(last));
    }

    private void drop(ObjectKey key) {
        var last = store.get(key);
        if (last == null) {
            skips.settleDeleted(key);
        } else {
            drop(last);
        }
    }

    /** Reports the objects that are still skipped. */
    void remind() {
        order.lock();
        try {
            skips.remind();
        } finally {
            order.unlock();
        }
    }
}
