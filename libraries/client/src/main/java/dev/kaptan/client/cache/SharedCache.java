package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The objects of one resource, decoded once for all informers of a process. It only queues events
 * for its subscribers, so none of them can delay it.
 */
final class SharedCache<S extends HasMetadata> implements ReflectorSink<S> {

    private final MutationDetector mutations;
    private final Reflector<S> reflector;
    private final Thread thread;
    private final Map<ObjectKey, S> objects = new HashMap<>();
    private final Map<ObjectKey, UndecodableObject> undecodable = new HashMap<>();
    private final List<CacheSubscription<S, ?>> subscribers = new ArrayList<>();
    private boolean listed;
    private boolean served = true;

    /** The contents at one moment. Later events follow in the subscriber's queue. */
    record Contents<S>(boolean served, List<S> objects, List<UndecodableObject> undecodable) {}

    SharedCache(ListWatch<S> server, boolean optional, MutationDetector mutations) {
        this.mutations = mutations;
        reflector = new Reflector<>(server, this, SharedInformers.BACKOFF, optional);
        thread =
                BlockingIoThreads.builder()
                        .name("watch " + server.resource().path())
                        .unstarted(reflector);
    }

    void start() {
        thread.start();
    }

    void stop() {
        reflector.stop();
        thread.interrupt();
    }

    synchronized void add(CacheSubscription<S, ?> subscriber) {
        subscribers.add(subscriber);
        if (listed) {
            subscriber.requestResync();
        }
    }

    /** Removes a subscriber and returns whether it was the last. */
    synchronized boolean remove(CacheSubscription<S, ?> subscriber) {
        return subscribers.remove(subscriber) && subscribers.isEmpty();
    }

    /** Returns the contents, and lets the subscriber queue the events that follow them. */
    synchronized Contents<S> resync(CacheSubscription<S, ?> subscriber) {
        subscriber.resume();
        return new Contents<>(
                served, List.copyOf(objects.values()), List.copyOf(undecodable.values()));
    }

    void retryUnserved() {
        reflector.retryUnserved();
    }

    boolean isPastListing() {
        return reflector.isPastListing();
    }

    synchronized boolean isIdle() {
        return subscribers.stream().allMatch(CacheSubscription::isIdle);
    }

    @Override
    public synchronized void replace(ListWatch.ListResult<S> result) {
        var gone = new HashSet<>(objects.keySet());
        undecodable.clear();
        result.items().forEach(item -> gone.remove(put(item)));
        result.undecodable().forEach(item -> gone.remove(skip(item)));
        gone.forEach(this::drop);
        listed = true;
        served = true;
        subscribers.forEach(CacheSubscription::requestResync);
    }

    @Override
    public synchronized void markUnserved() {
        replace(new ListWatch.ListResult<>("", List.of(), List.of()));
        served = false;
    }

    @Override
    public synchronized void apply(WatchEvent<S> event) {
        switch (event) {
            case WatchEvent.AddedOrModified<S>(S object) -> put(object);
            case WatchEvent.Deleted<S>(S object) -> drop(ObjectKey.of(object));
            case WatchEvent.DecodeFailed<S>(UndecodableObject object, boolean deleted) -> {
                if (deleted) {
                    drop(ObjectKey.of(object.identity()));
                } else {
                    skip(object);
                }
            }
            case WatchEvent.Bookmark<S> position -> {
                return;
            }
        }
        subscribers.forEach(subscriber -> subscriber.offer(event));
    }

    @Override
    public synchronized void watchEnded() {
        subscribers.forEach(CacheSubscription::offerWatchEnded);
    }

    private ObjectKey put(S object) {
        var key = ObjectKey.of(object);
        undecodable.remove(key);
        mutations.replaced(objects.put(key, object), object);
        return key;
    }

    private ObjectKey skip(UndecodableObject object) {
        var key = ObjectKey.of(object.identity());
        undecodable.put(key, object);
        return key;
    }

    private void drop(ObjectKey key) {
        undecodable.remove(key);
        mutations.replaced(objects.remove(key), null);
    }
}
