package dev.kaptan.client.cache;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The informers of a component. Each resource has one informer, which all callers share.
 *
 * <p>Request informers, add indexes and handlers, then call {@link #start()}. Informers that are
 * requested later start immediately. Each informer uses one thread at a time.
 */
public final class SharedInformers implements AutoCloseable {
    static final Backoff BACKOFF =
            Backoff.exponential(Duration.ofMillis(200), Duration.ofSeconds(10)).jittered(0.2);
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final FirstRequestGate handshake = new FirstRequestGate(HANDSHAKE_TIMEOUT);
    private final SkippedObjectListener skips;
    private final Map<WatchedResource<?>, RunningInformer<?>> all = new LinkedHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final @Nullable InformerCaches caches;
    private boolean started;

    /**
     * @param skips notified of objects that cannot be handled
     */
    public SharedInformers(KubernetesClient client, SkippedObjectListener skips) {
        this(client, skips, null);
    }

    SharedInformers(
            KubernetesClient client, SkippedObjectListener skips, @Nullable InformerCaches caches) {
        this.caches = caches;
        this.client = client;
        this.skips = skips;
    }

    /** Returns the informer for a type across all namespaces. */
    public <T extends HasMetadata> Informer<T> of(Class<T> type) {
        return of(WatchedResource.of(type));
    }

    /**
     * Returns the informer for a type that the API server's release may lack. Until the type is
     * served, the informer is synced and empty.
     */
    public <T extends HasMetadata> Informer<T> ofOptional(Class<T> type) {
        return of(WatchedResource.of(type), true);
    }

    /** Returns the informer for a resource; equal resources share one informer. */
    public <T extends HasMetadata> Informer<T> of(WatchedResource<T> resource) {
        return of(resource, false);
    }

    private <T extends HasMetadata> Informer<T> of(WatchedResource<T> resource, boolean optional) {
        return acquire(resource, optional).informer;
    }

    /**
     * Adds a handler to the informer for a resource that is needed only for a while. The informer
     * stops with its last registration, unless {@link #of} has returned it.
     */
    public <T extends HasMetadata> InformerRegistration<T> register(
            WatchedResource<T> resource, InformerEventHandler<? super T> handler) {
        var running = acquire(resource, false);
        return new InformerRegistration<>(
                running.informer.handle(handler),
                () -> {
                    running.informer.removeHandler(handler);
                    release(running);
                });
    }

    @SuppressWarnings("unchecked") // the resource determines the type
    private <T extends HasMetadata> RunningInformer<T> acquire(
            WatchedResource<T> resource, boolean optional) {
        lock.lock();
        try {
            var running = all.computeIfAbsent(resource, absent -> create(resource, optional));
            running.users++;
            return (RunningInformer<T>) running;
        } finally {
            lock.unlock();
        }
    }

    private void release(RunningInformer<?> running) {
        lock.lock();
        try {
            if (--running.users == 0 && all.remove(running.informer.resource(), running)) {
                running.stop();
            }
        } finally {
            lock.unlock();
        }
    }

    private <T extends HasMetadata> RunningInformer<T> create(
            WatchedResource<T> resource, boolean optional) {
        var informer = new Informer<>(resource, skips);
        var own = new ListWatch<>(client, handshake, resource);
        var shared = caches == null ? null : caches.feed(own, client, informer.sink(), optional);
        var running =
                new RunningInformer<>(
                        informer,
                        shared == null
                                ? new Reflector<>(own, informer.sink(), BACKOFF, optional)
                                : shared);
        if (started) {
            running.essential = !optional;
            running.start();
        }
        return running;
    }

    /**
     * Starts listing and watching. Returns immediately, even if the server is not reachable yet.
     */
    public void start() {
        lock.lock();
        try {
            if (!started) {
                started = true;
                all.values().forEach(RunningInformer::start);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits until all informers have synced; returns false on timeout. */
    public boolean awaitSync(Duration atMost) throws InterruptedException {
        var deadline = Instant.now().plus(atMost);
        for (var informer : informers()) {
            if (!informer.awaitSync(Duration.between(Instant.now(), deadline))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the API paths of the resources whose informers have not synced yet. It omits optional
     * informers that were added after the start, such as a plugin's, because the component works
     * without them.
     */
    public List<String> unsynced() {
        lock.lock();
        try {
            return all.values().stream()
                    .filter(running -> running.essential && !running.informer.synced())
                    .map(running -> running.informer.resource().path())
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Makes an {@link #ofOptional optional} informer look for its resource now, not in a minute.
     */
    public void retryUnserved(WatchedResource<?> resource) {
        lock.lock();
        try {
            var running = all.get(resource);
            if (running != null) {
                running.feed.retryUnserved();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether no informer is still listing or opening its watch. */
    public boolean isPastListing() {
        lock.lock();
        try {
            return all.values().stream().allMatch(running -> running.feed.isPastListing());
        } finally {
            lock.unlock();
        }
    }

    private List<Informer<?>> informers() {
        lock.lock();
        try {
            return all.values().stream().<Informer<?>>map(running -> running.informer).toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stops the informer of a resource for all of its users, whose cache then stays as it is. Use
     * {@link #register} unless the resource is no longer served.
     */
    public void stop(WatchedResource<?> resource) {
        lock.lock();
        try {
            var running = all.remove(resource);
            if (running != null) {
                running.stop();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            all.values().forEach(RunningInformer::stop);
            all.clear();
        } finally {
            lock.unlock();
        }
    }

    private static final class RunningInformer<T extends HasMetadata> {
        private final Informer<T> informer;
        private final InformerFeed feed;
        private final Thread thread;
        private long users;
        private boolean essential = true;

        RunningInformer(Informer<T> informer, InformerFeed feed) {
            this.informer = informer;
            this.feed = feed;
            thread =
                    BlockingIoThreads.builder()
                            .name("watch " + informer.resource().path())
                            .unstarted(feed);
        }

        void start() {
            thread.start();
        }

        void stop() {
            feed.stop();
            thread.interrupt();
        }
    }
}
