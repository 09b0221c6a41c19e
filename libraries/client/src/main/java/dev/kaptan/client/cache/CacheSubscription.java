package dev.kaptan.client.cache;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Feeds one informer from a {@link SharedCache}, on a thread of its own that ends when idle. If its
 * handlers fall too far behind, the queued events are dropped and it continues from the cache's
 * current contents, as after a relist.
 */
final class CacheSubscription<S extends HasMetadata, T extends HasMetadata> {

    private static final Logger LOG = LoggerFactory.getLogger(CacheSubscription.class);

    static final int CAPACITY = 4096;

    private final SharedCache<S> cache;
    private final CacheView<S, T> view;
    private final ReflectorSink<T> informer;
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();
    private final ExecutorService thread;

    /** Whether a run of {@link #deliverQueued} has yet to begin. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** Whether a resync is queued, which makes events unnecessary. Guarded by the cache. */
    private boolean resyncing;

    CacheSubscription(SharedCache<S> cache, CacheView<S, T> view, ReflectorSink<T> informer) {
        this.cache = cache;
        this.view = view;
        this.informer = informer;
        this.thread = BlockingIoThreads.onDemand("informer " + view.source().path(), 1);
    }

    SharedCache<S> cache() {
        return cache;
    }

    /** Ends the deliveries, and interrupts a running one. */
    void stop() {
        thread.shutdownNow();
    }

    private void schedule(Runnable delivery) {
        queue.add(delivery);
        if (scheduled.compareAndSet(false, true)) {
            thread.execute(this::deliverQueued);
        }
    }

    private void deliverQueued() {
        scheduled.set(false);
        for (var next = queue.poll(); next != null && !thread.isShutdown(); next = queue.poll()) {
            try {
                next.run();
            } catch (RuntimeException failure) {
                LOG.warn("Failed to deliver a change of {}", view.source().path(), failure);
            } finally {
                unfinished.decrementAndGet();
            }
        }
    }

    boolean isIdle() {
        return unfinished.get() == 0;
    }

    void offer(WatchEvent<S> event) {
        switch (event) {
            case WatchEvent.AddedOrModified<S>(S object) ->
                    offer(object, WatchEvent.AddedOrModified::new);
            case WatchEvent.Deleted<S>(S object) -> offer(object, WatchEvent.Deleted::new);
            case WatchEvent.DecodeFailed<S>(UndecodableObject object, boolean deleted) -> {
                if (deleted || view.selects().test(object.identity())) {
                    enqueue(() -> informer.apply(new WatchEvent.DecodeFailed<>(object, deleted)));
                }
            }
            case WatchEvent.Bookmark<S> position -> {}
        }
    }

    private void offer(S object, Function<T, WatchEvent<T>> event) {
        if (view.selects().test(object)) {
            enqueue(() -> informer.apply(event.apply(view.converts().apply(object))));
        }
    }

    void offerWatchEnded() {
        enqueue(informer::watchEnded);
    }

    private void enqueue(Runnable delivery) {
        if (queue.size() >= CAPACITY) {
            requestResync();
        } else if (!resyncing) {
            unfinished.incrementAndGet();
            schedule(delivery);
        }
    }

    void requestResync() {
        if (!resyncing) {
            resyncing = true;
            unfinished.incrementAndGet();
            unfinished.addAndGet(-queue.drainTo(new ArrayList<>()));
            schedule(this::resync);
        }
    }

    void resume() {
        resyncing = false;
    }

    private void resync() {
        var contents = cache.resync(this);
        if (!contents.served()) {
            informer.markUnserved();
            return;
        }
        informer.replace(
                new ListWatch.ListResult<>(
                        "",
                        contents.objects().stream()
                                .filter(view.selects())
                                .map(view.converts())
                                .toList(),
                        contents.undecodable().stream()
                                .filter(each -> view.selects().test(each.identity()))
                                .toList()));
    }
}
