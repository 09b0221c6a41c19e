package dev.kaptan.api.engine.registry.read;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResourceWatchEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames.Sink;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CacheWatcher;
import dev.kaptan.api.engine.storage.cache.WatchCache;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Changes of a resource from a revision on. */
public final class WatchHandler {

    /** Upstream's {@code --min-request-timeout}: watches live between this and twice this. */
    private static final int SHORTEST_SECONDS = 1800;

    /** A year: clients that want no end ask for any number. */
    private static final long LONGEST_SECONDS = 31_536_000;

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
        var form = new ResourceWatchEncoder(resource, format, clock);
        var life = Duration.ofSeconds(Math.min(seconds(options), LONGEST_SECONDS));
        return new ApiResponse.Watch(
                format.streamType(), sink -> copy(resource.cache(), options, form, life, sink));
    }

    /** Ends all watches; those that begin later end when they have shown what is there. */
    public void endAll() {
        ending = true;
        running.forEach(CacheWatcher::end);
    }

    private long seconds(ListOptions options) {
        return options.timeoutSeconds() > 0
                ? options.timeoutSeconds()
                : SHORTEST_SECONDS + random.nextInt(SHORTEST_SECONDS);
    }

    /** Subscribes only now: a watch that the shell never begins leaves nothing behind. */
    private void copy(
            WatchCache cache, ListOptions options, ResourceWatchEncoder form, Duration life, Sink sink)
            throws IOException, InterruptedException {
        CacheWatcher subscription;
        try {
            subscription = subscribe(cache, options);
        } catch (ApiException expired) {
            sink.frame(form.error(expired.status()));
            sink.flush();
            return;
        }
        try (subscription) {
            running.add(subscription);
            if (ending) {
                subscription.end();
            }
            new WatchStream(subscription, options, form, life).copyTo(sink);
        } finally {
            running.remove(subscription);
        }
    }

    private static CacheWatcher subscribe(WatchCache cache, ListOptions options) {
        Long revision = options.revision();
        Boolean initial = options.sendInitialEvents();
        if (initial == null ? revision == null || revision == 0 : initial) {
            long least = revision == null ? cache.storeRevision() : revision;
            return cache.watchWithState(options.selection(), least);
        }
        return cache.watch(options.selection(), revision == null ? 0 : revision);
    }
}
