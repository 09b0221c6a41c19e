package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Passes a watch's events on to a test's client, possibly late, and can end the watch early. */
public final class WatchRelay implements ApiResponse.Frames {

    /** Beyond these, a client that reads slowly delays its source, which ends the watch in time. */
    private static final int MAX_EVENTS = 64;

    private record Event(long arrivalNanos, byte[] frame) {}

    private final ClientRequest request;
    private final ApiResponse.Watch source;
    private final OpenWatches registry;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Event> events = new ArrayDeque<>();
    private boolean ended;

    WatchRelay(ClientRequest request, ApiResponse.Watch source, OpenWatches registry) {
        this.request = request;
        this.source = source;
        this.registry = registry;
    }

    public ClientRequest request() {
        return request;
    }

    /** Discards the undelivered events and ends the watch. */
    public void drop() {
        change(() -> {
            events.clear();
            ended = true;
        });
    }

    /** Like {@link #drop}, but first tells a JSON client that its resourceVersion has expired. */
    public void expire() {
        var error = Json.object().put("type", "ERROR");
        error.set(
                "object",
                ApiException.expired("too old resource version: injected by the test")
                        .status()
                        .toJson());
        change(() -> {
            drop();
            if (source.text()) {
                events.add(new Event(System.nanoTime(), Json.bytes(error)));
            }
        });
    }

    /** Makes the relay ask for its lag again. */
    void wake() {
        change(() -> {});
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void establish() {
        source.frames().establish();
    }

    @Override
    public void release() {
        source.frames().release();
        registry.remove(this);
    }

    @Override
    public void copyTo(Sink client) throws IOException, InterruptedException {
        establish();
        var reader = BlockingIoThreads.builder().name("watch-relay").start(this::readSource);
        try {
            client.flush();
            for (var frame = next(); frame != null; frame = next()) {
                client.frame(frame);
                client.flush();
            }
        } finally {
            reader.interrupt();
            release();
        }
    }

    private void readSource() {
        try {
            source.frames()
                    .copyTo(
                            new Sink() {
                                @Override
                                public void frame(byte[] event) throws IOException {
                                    enqueue(event);
                                }

                                @Override
                                public void flush() {}
                            });
        } catch (IOException | InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            change(() -> ended = true);
        }
    }

    private void enqueue(byte[] event) throws InterruptedIOException {
        lock.lock();
        try {
            while (!ended && events.size() >= MAX_EVENTS && registry.lagOf(this).isZero()) {
                changed.await();
            }
            if (!ended) {
                events.add(new Event(System.nanoTime(), event));
                changed.signalAll();
            }
        } catch (InterruptedException closed) {
            throw new InterruptedIOException();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the next event that is due; returns null at the end of the watch. */
    private byte @Nullable [] next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!ended || !events.isEmpty()) {
                var first = events.peek();
                long wait =
                        first == null
                                ? Long.MAX_VALUE
                                : registry.lagOf(this).toNanos()
                                        - (System.nanoTime() - first.arrivalNanos);
                if (wait <= 0) {
                    changed.signalAll();
                    return events.remove().frame;
                }
                changed.awaitNanos(wait);
            }
            return null;
        } finally {
            lock.unlock();
        }
    }
}
