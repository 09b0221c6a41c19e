package dev.kaptan.api.engine.rest.read;

import dev.kaptan.api.engine.endpoints.output.ResourceWatchEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames.Sink;
import dev.kaptan.api.engine.storage.cache.CacheWatcher;
import dev.kaptan.api.engine.storage.cache.CacheWatcher.DeliveredEvent;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.WatchEventType;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Writes a watch's events and periodic bookmarks until the watch times out. */
final class WatchStream {

    private static final long BOOKMARK_NANOS = Duration.ofMinutes(1).toNanos();

    /** Roughly the CPU time of waking one watcher and flushing its connection. */
    private static final long FLUSH_NANOS = 20_000;

    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(25).toNanos();

    private final CacheWatcher cacheWatcher;
    private final ListOptions options;
    private final Duration timeout;
    private ResourceWatchEncoder encoder;
    private int unflushed;
    private long nextBatch = System.nanoTime();

    WatchStream(
            CacheWatcher cacheWatcher,
            ListOptions options,
            ResourceWatchEncoder encoder,
            Duration timeout) {
        this.cacheWatcher = cacheWatcher;
        this.options = options;
        this.encoder = encoder;
        this.timeout = timeout;
    }

    void copyTo(Sink sink) throws IOException, InterruptedException {
        writeInitial(sink);
        long end = System.nanoTime() + timeout.toNanos();
        long nextBookmark = System.nanoTime() + BOOKMARK_NANOS;
        while (!cacheWatcher.ended() && System.nanoTime() - end < 0) {
            long now = System.nanoTime();
            if (now - nextBookmark >= 0) {
                bookmark(sink);
                nextBookmark = now + BOOKMARK_NANOS;
            }
            write(cacheWatcher.poll(Math.min(end, nextBookmark) - now), sink);
        }
        if (cacheWatcher.isExpired()) {
            send(
                    encoder.error(ApiException.expired("the store has lost revisions").status()),
                    sink);
            sink.flush();
        }
        bookmark(sink);
    }

    private void writeInitial(Sink sink) throws IOException {
        for (CachedObject object : cacheWatcher.takeInitial()) {
            send(encoder.frame(WatchEventType.ADDED, object), sink);
        }
        if (Boolean.TRUE.equals(options.sendInitialEvents()) && options.bookmarks()) {
            send(encoder.bookmark(cacheWatcher.start(), true), sink);
        }
        sink.flush();
    }

    private void write(@Nullable DeliveredEvent delivery, Sink sink)
            throws IOException, InterruptedException {
        if (delivery != null) {
            awaitNextBatch();
            send(delivery.event().frame(encoder), sink);
            unflushed++;
            if (cacheWatcher.idle()) {
                sink.flush();
                long pause =
                        Math.min(delivery.recipients().getAsInt() * FLUSH_NANOS, MAX_PAUSE_NANOS);
                nextBatch = System.nanoTime() + (pause < MIN_PAUSE_NANOS ? 0 : pause);
                if (unflushed > 1) { // More will follow, and need not wake this thread.
                    awaitNextBatch();
                }
                unflushed = 0;
            }
        }
    }

    /**
     * Keeps two flushes apart by about the time it takes to send an event to all of its watchers.
     * Events that arrive meanwhile share one flush. With few watchers there is no pause.
     */
    private void awaitNextBatch() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nextBatch - System.nanoTime());
    }

    private void bookmark(Sink sink) throws IOException {
        long revision = options.bookmarks() ? cacheWatcher.caughtUpTo() : 0;
        if (revision > 0) {
            send(encoder.bookmark(revision, false), sink);
            sink.flush();
        }
    }

    private void send(byte[] frame, Sink sink) throws IOException {
        sink.frame(frame);
        encoder = encoder.forLaterEvents();
    }
}
