package dev.kaptan.api.engine.rest.read;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResourceWatchEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames.Sink;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CacheWatcher;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Serves watch requests, which stream a resource's changes after a revision. */
public final class WatchHandler {

    /**
     * Upstream's {@code --min-request-timeout}: watches last between one and two times this value.
     */
    private static final int MIN_TIMEOUT_SECONDS = 1800;

    /** The maximum watch timeout, one year. Clients request huge values to mean no timeout. */
    private static final long MAX_TIMEOUT_SECONDS = 31_536_000;

    private final Clock clock;
    private final RandomGenerator random;
    private final Set<CacheWatcher> running = ConcurrentHashMap.newKeySet();
    private volatile boolean ending;

    public WatchHandler(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateWatch(resource.kind(), request);
        ListOptions options = ListOptions.forWatch(resource, request.info(), request.query());
        var encoder = new ResourceWatchEncoder(resource, format, clock);
        var timeout = Duration.ofSeconds(Math.min(seconds(options), MAX_TIMEOUT_SECONDS));
        return new ApiResponse.Watch(
                format.streamType(), new CacheFrames(resource, options, encoder, timeout));
    }

    /** Ends all watches. Later watches end after sending the current state. */
    public void endAll() {
        ending = true;
        running.forEach(CacheWatcher::end);
    }

    private long seconds(ListOptions options) {
        return options.timeoutSeconds() > 0
                ? options.timeoutSeconds()
                : MIN_TIMEOUT_SECONDS + random.nextInt(MIN_TIMEOUT_SECONDS);
    }

    /**
     * Subscribes to the cache and streams its events. Subscribing only on demand avoids a leak if
     * the HTTP layer never starts the watch.
     */
    private final class CacheFrames implements ApiResponse.Frames {

        private final ServedResource resource;
        private final ListOptions options;
        private final ResourceWatchEncoder encoder;
        private final Duration timeout;
        private volatile @Nullable CacheWatcher subscription;
        private volatile @Nullable ApiException refusal;

        CacheFrames(
                ServedResource resource,
                ListOptions options,
                ResourceWatchEncoder encoder,
                Duration timeout) {
            this.resource = resource;
            this.options = options;
            this.encoder = encoder;
            this.timeout = timeout;
        }

        @Override
        public void establish() {
            if (subscription == null && refusal == null) {
                try {
                    subscription = subscribe(resource, options);
                } catch (ApiException expired) {
                    refusal = expired;
                }
            }
        }

        @Override
        public void release() {
            var cacheWatcher = subscription;
            if (cacheWatcher != null) {
                cacheWatcher.close();
            }
        }

        @Override
        public void copyTo(Sink sink) throws IOException, InterruptedException {
            establish();
            var cacheWatcher = subscription;
            if (cacheWatcher == null) {
                sink.frame(encoder.error(Objects.requireNonNull(refusal).status()));
                sink.flush();
                return;
            }
            try (cacheWatcher) {
                running.add(cacheWatcher);
                if (ending) {
                    cacheWatcher.end();
                }
                new WatchStream(cacheWatcher, options, encoder, timeout).copyTo(sink);
            } finally {
                running.remove(cacheWatcher);
            }
        }

        @Override
        public boolean isCaughtUp() {
            var cacheWatcher = subscription;
            return cacheWatcher != null && cacheWatcher.hasBlockedReader();
        }
    }

    private static CacheWatcher subscribe(ServedResource resource, ListOptions options) {
        WatchCache cache = resource.cache();
        Long revision = options.revision();
        Boolean initial = options.sendInitialEvents();
        if (initial == null ? revision == null || revision == 0 : initial) {
            long least = revision == null ? cache.storeRevision() : revision;
            cache.notOlderThan(Math.max(1, least));
            try {
                resource.checkUndecryptable(options.selection());
            } catch (StoreException e) {
                throw ApiException.internalError(e);
            }
            return cache.watchWithState(options.selection(), least);
        }
        return cache.watch(options.selection(), revision == null ? 0 : revision);
    }
}
