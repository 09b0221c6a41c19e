package dev.kaptan.client.cache;

import dev.kaptan.helpers.time.Backoff;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one informer in sync with the server: lists once, then watches, and relists only when its
 * resourceVersion has expired.
 */
final class Reflector<T extends HasMetadata> implements InformerFeed {
    private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);

    /** Watches time out after five to ten minutes, as in client-go. */
    private static final int MIN_WATCH_SECONDS = 300;

    /**
     * An empty watch that is shorter has failed, as in client-go. Repeating it adds to the load.
     */
    private static final Duration SHORT_WATCH = Duration.ofSeconds(1);

    private static final Duration UNSERVED_RETRY = Duration.ofMinutes(1);

    /**
     * A resource that disappears is retried sooner at first, because its CRD is often recreated.
     */
    private static final Duration REMOVED_RETRY = Duration.ofSeconds(1);

    private static final int REMOVED_RETRIES = 30;

    private final ListWatch<T> server;
    private final ReflectorSink<T> sink;
    private final Backoff backoff;
    private final boolean optional;
    private volatile boolean stopped;
    private volatile @Nullable InputStream stream;
    private @Nullable String position;
    private volatile int failures;
    private int quickRetries;
    private final BlockingQueue<Boolean> retry = new ArrayBlockingQueue<>(1);

    /**
     * @param optional whether a resource that is not served counts as empty
     */
    Reflector(ListWatch<T> server, ReflectorSink<T> sink, Backoff backoff, boolean optional) {
        this.optional = optional;
        this.server = server;
        this.sink = sink;
        this.backoff = backoff;
    }

    @Override
    public void run() {
        try {
            while (!stopped) {
                step();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() throws InterruptedException {
        try {
            var from = position == null ? list() : position;
            watch(from);
            failures = 0;
            sink.watchEnded();
        } catch (ListWatchException failure) {
            if (optional
                    && (failure.isNotFound() || (failure.isForbidden() && server.isUnserved()))) {
                awaitServed();
            } else {
                position = failure.requiresRelist() ? null : position;
                pause(failure);
            }
        } catch (IOException | RuntimeException failure) {
            pause(failure);
        }
    }

    private void awaitServed() throws InterruptedException {
        position = null;
        sink.markUnserved();
        failures = 1;
        quickRetries = Math.max(0, quickRetries - 1);
        var delay = quickRetries > 0 ? REMOVED_RETRY : UNSERVED_RETRY;
        if (retry.poll(delay.toMillis(), TimeUnit.MILLISECONDS) != null) {
            quickRetries = REMOVED_RETRIES;
        }
    }

    @Override
    public void retryUnserved() {
        retry.offer(true);
    }

    private String list() throws IOException, InterruptedException {
        var listed = server.list();
        listed.items().forEach(this::trim);
        sink.replace(listed);
        quickRetries = REMOVED_RETRIES;
        position = listed.resourceVersion();
        return listed.resourceVersion();
    }

    private void watch(String from) throws IOException, InterruptedException {
        int seconds = MIN_WATCH_SECONDS + ThreadLocalRandom.current().nextInt(MIN_WATCH_SECONDS);
        long begin = System.nanoTime();
        try (var body = server.watch(from, seconds)) {
            stream = body;
            var lines = new LineReader(body);
            for (var line = lines.next(); line != null && !stopped; line = lines.next()) {
                apply(WatchEvent.parse(line, server.resource().type()));
                failures = 0;
            }
            if (from.equals(position) && System.nanoTime() - begin < SHORT_WATCH.toNanos()) {
                throw new IOException("the watch has ended at once, without an event");
            }
        } finally {
            stream = null;
        }
    }

    private void apply(WatchEvent<T> event) {
        if (event instanceof WatchEvent.AddedOrModified<T>(T object)) {
            trim(object);
        }
        sink.apply(event);
        position =
                switch (event) {
                    case WatchEvent.AddedOrModified<T>(T object) ->
                            object.getMetadata().getResourceVersion();
                    case WatchEvent.Deleted<T>(T object) ->
                            object.getMetadata().getResourceVersion();
                    case WatchEvent.DecodeFailed<T>(UndecodableObject object, boolean deleted) ->
                            object.identity().getMetadata().getResourceVersion();
                    case WatchEvent.Bookmark<T>(String version) -> version;
                };
    }

    /**
     * Removes labels and annotations to save memory. Metadata-only caches hold every object in the
     * cluster and are used only to follow owner references.
     */
    private void trim(T object) {
        if (server.resource().metadataOnly()) {
            object.setMetadata(CacheView.trimmed(object.getMetadata()));
        }
    }

    private void pause(Exception failure) throws InterruptedException {
        if (stopped) {
            return;
        }
        var delay = backoff.after(failures);
        failures = failures + 1;
        LOG.debug(
                "{}: {}; trying again in {} ms",
                server.resource().path(),
                failure.getMessage(),
                delay.toMillis());
        Thread.sleep(delay);
    }

    @Override
    public boolean isPastListing() {
        return stream != null || failures > 0;
    }

    @Override
    public void stop() {
        stopped = true;
        var open = stream;
        if (open != null) {
            try {
                open.close();
            } catch (IOException closing) {
                LOG.debug("closing a watch: {}", closing.getMessage());
            }
        }
    }
}
