package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * One cache per kind for all components of a process (ADR 67). A cache runs while any informer uses
 * it. Its objects are shared, so they must not be changed.
 */
public final class InformerCaches implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InformerCaches.class);

    private record CacheKey(WatchedResource<?> resource, boolean optional) {}

    private final KubernetesClient client;
    private final FirstRequestGate handshake = new FirstRequestGate(Duration.ZERO);
    private final MutationDetector mutations;
    private final Map<CacheKey, SharedCache<?>> caches = new HashMap<>();

    /**
     * @param client must be allowed to list and watch everything; the caller closes it
     */
    public InformerCaches(KubernetesClient client) {
        this(client, Boolean.getBoolean(MutationDetector.PROPERTY));
    }

    InformerCaches(KubernetesClient client, boolean detectsMutations) {
        this.client = client;
        this.mutations = new MutationDetector(detectsMutations);
    }

    /**
     * Creates the informers of a component. If it has another identity than these caches, each
     * informer stays empty until the API server allows the component to list its resource.
     */
    public SharedInformers informers(KubernetesClient component, SkippedObjectListener skips) {
        return new SharedInformers(component, skips, this);
    }

    /** Returns a feed from a shared cache, or null if the resource needs its own watch. */
    <T extends HasMetadata> @Nullable InformerFeed feed(
            ListWatch<T> own,
            KubernetesClient component,
            ReflectorSink<T> informer,
            boolean optional) {
        var view = CacheView.of(own.resource());
        return view == null
                ? null
                : new SharedFeed<>(sameIdentity(component) ? null : own, view, informer, optional);
    }

    private boolean sameIdentity(KubernetesClient component) {
        var ours = client.getConfiguration();
        var theirs = component.getConfiguration();
        return Objects.equals(ours.getClientCertData(), theirs.getClientCertData())
                && Objects.equals(ours.getClientCertFile(), theirs.getClientCertFile())
                && Objects.equals(ours.getOauthToken(), theirs.getOauthToken());
    }

    private synchronized <T extends HasMetadata> CacheSubscription<?, T> subscribe(
            CacheView<T, T> view, ReflectorSink<T> informer, boolean optional) {
        var resource = view.source();
        if (resource.metadataOnly()) {
            for (var key : caches.keySet()) {
                if (!key.optional()
                        && !key.resource().metadataOnly()
                        && key.resource().path().equals(resource.path())) {
                    return attach(
                            CacheView.metadataOf(key.resource(), resource.type()), informer, false);
                }
            }
        }
        return attach(view, informer, optional);
    }

    @SuppressWarnings("unchecked") // the resource determines the type
    private <S extends HasMetadata, T extends HasMetadata> CacheSubscription<S, T> attach(
            CacheView<S, T> view, ReflectorSink<T> informer, boolean optional) {
        var cache =
                (SharedCache<S>)
                        caches.computeIfAbsent(
                                new CacheKey(view.source(), optional),
                                key -> {
                                    var created =
                                            new SharedCache<>(
                                                    new ListWatch<>(
                                                            client, handshake, view.source()),
                                                    optional,
                                                    mutations);
                                    created.start();
                                    return created;
                                });
        var subscription = new CacheSubscription<>(cache, view, informer);
        cache.add(subscription);
        return subscription;
    }

    private synchronized <S extends HasMetadata> void unsubscribe(
            CacheSubscription<S, ?> subscription) {
        subscription.stop();
        var cache = subscription.cache();
        if (cache.remove(subscription)) {
            caches.values().remove(cache);
            cache.stop();
        }
    }

    /** Returns whether every informer has handled all events that the caches have received. */
    public synchronized boolean isIdle() {
        return caches.values().stream().allMatch(SharedCache::isIdle);
    }

    /**
     * Stops all caches.
     *
     * @throws AssertionError if mutation detection is enabled and an object was changed
     */
    @Override
    public synchronized void close() {
        caches.values().forEach(SharedCache::stop);
        caches.clear();
        mutations.verify();
    }

    private final class SharedFeed<T extends HasMetadata> implements InformerFeed {

        private final @Nullable ListWatch<T> accessCheck;
        private final CacheView<T, T> view;
        private final ReflectorSink<T> informer;
        private final boolean optional;
        private volatile @Nullable CacheSubscription<?, T> subscription;
        private boolean stopped;

        SharedFeed(
                @Nullable ListWatch<T> accessCheck,
                CacheView<T, T> view,
                ReflectorSink<T> informer,
                boolean optional) {
            this.accessCheck = accessCheck;
            this.view = view;
            this.informer = informer;
            this.optional = optional;
        }

        @Override
        public void run() {
            try {
                for (int failures = 0; !hasAccess(); failures++) {
                    Thread.sleep(SharedInformers.BACKOFF.after(failures));
                }
                subscribeUnlessStopped();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean hasAccess() throws InterruptedException {
            try {
                if (accessCheck != null) {
                    accessCheck.requireAccess();
                }
                return true;
            } catch (IOException | RuntimeException failure) {
                LOG.debug("{}: {}", view.source().path(), failure.getMessage());
                // The server authorizes a request before it looks for the resource.
                return failure instanceof ListWatchException rejected && rejected.isNotFound();
            }
        }

        private synchronized void subscribeUnlessStopped() {
            if (!stopped) {
                subscription = subscribe(view, informer, optional);
            }
        }

        @Override
        public boolean isPastListing() {
            var current = subscription;
            return current != null && current.cache().isPastListing() && current.isIdle();
        }

        @Override
        public void retryUnserved() {
            var current = subscription;
            if (current != null) {
                current.cache().retryUnserved();
            }
        }

        @Override
        public synchronized void stop() {
            var current = subscription;
            if (current != null && !stopped) {
                unsubscribe(current);
            }
            stopped = true;
        }
    }
}
