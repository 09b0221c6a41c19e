package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** The local cache of one resource and its event handlers. */
public final class Informer<T extends HasMetadata> {
    private final WatchedResource<T> resource;
    private final SkippedObjectTracker skips;
    private final IndexedStore<T> store;
    private final List<HandlerDispatcher<T>> deliveries = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final CountDownLatch synced = new CountDownLatch(1);
    private volatile boolean served = true;

    Informer(WatchedResource<T> resource, SkippedObjectListener report) {
        this.resource = resource;
        this.skips = new SkippedObjectTracker(report);
        this.store = new IndexedStore<>(skips::failed);
    }

    /** Returns the watched resource. */
    public WatchedResource<T> resource() {
        return resource;
    }

    /** Returns the cache, which is empty until {@link #synced()}. */
    public Store<T> store() {
        return store;
    }

    /** Adds an index to the store, unless one with the same name exists. */
    public Informer<T> index(CacheIndex<T> index) {
        lock.lock();
        try {
            store.addIndex(index);
        } finally {
            lock.unlock();
        }
        return this;
    }

    /** Adds an event handler, which receives an add event for every object already in the cache. */
    public Informer<T> handle(InformerEventHandler<? super T> handler) {
        lock.lock();
        try {
            var handlerDispatcher = new HandlerDispatcher<T>(handler, skips);
            for (T object : store.list()) {
                handlerDispatcher.changed(null, object);
                skips.finishHandling(object);
            }
            deliveries.add(handlerDispatcher);
        } finally {
            lock.unlock();
        }
        return this;
    }

    /** Takes no lock, because the caller may hold one that a running handler waits for. */
    void removeHandler(InformerEventHandler<? super T> handler) {
        deliveries.removeIf(each -> each.deliversTo(handler));
    }

    /** Returns whether the initial list has been cached and delivered to the handlers. */
    public boolean synced() {
        return synced.getCount() == 0;
    }

    /** Waits for the initial list; returns false on timeout. */
    public boolean awaitSync(Duration atMost) throws InterruptedException {
        return synced.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Returns false while the API server does not serve the resource of an {@link
     * SharedInformers#ofOptional optional} informer.
     */
    public boolean isServed() {
        return served;
    }

    /** Returns the side of this informer that its feed writes to. */
    ReflectorSink<T> sink() {
        return new ReflectorSink<>() {
            @Override
            public void replace(ListWatch.ListResult<T> listed) {
                served = true;
                Informer.this.replace(listed);
            }

            @Override
            public void apply(WatchEvent<T> event) {
                Informer.this.apply(event);
            }

            @Override
            public void markUnserved() {
                served = false;
                Informer.this.replace(new ListWatch.ListResult<>("", List.of(), List.of()));
            }

            @Override
            public void watchEnded() {
                reportSkippedObjects();
            }
        };
    }

    /** Replaces the cache contents with a new list. */
    void replace(ListWatch.ListResult<T> listed) {
        lock.lock();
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
            lock.unlock();
        }
        synced.countDown();
    }

    void apply(WatchEvent<T> event) {
        lock.lock();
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
            lock.unlock();
        }
    }

    private void put(T object) {
        var before = store.put(ObjectKey.of(object), object);
        deliveries.forEach(handlerDispatcher -> handlerDispatcher.changed(before, object));
        skips.finishHandling(object);
    }

    /** Skips an object that cannot be decoded. The cache keeps its previous state. */
    private void skip(UndecodableObject object) {
        skips.failed(object.cause());
        skips.finishHandling(object.identity());
    }

    private void drop(T last) {
        store.remove(ObjectKey.of(last));
        deliveries.forEach(handlerDispatcher -> handlerDispatcher.deleted(last));
        skips.finishDeletion(ObjectKey.of(last));
    }

    private void drop(ObjectKey key) {
        var last = store.get(key);
        if (last == null) {
            skips.finishDeletion(key);
        } else {
            drop(last);
        }
    }

    void reportSkippedObjects() {
        lock.lock();
        try {
            skips.reportStillSkipped();
        } finally {
            lock.unlock();
        }
    }
}
