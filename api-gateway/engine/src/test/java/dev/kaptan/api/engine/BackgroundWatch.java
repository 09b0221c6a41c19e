package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A watch that is read on a thread of its own. */
final class BackgroundWatch implements AutoCloseable {
    private final LinkedBlockingQueue<ObjectNode> frames = new LinkedBlockingQueue<>();
    private final Thread thread;

    BackgroundWatch(TestServer server, String path, String accept) {
        var watch = (ApiResponse.Watch) server.send(call("GET", path, "").accepting(accept));
        thread = Thread.ofVirtual().start(() -> read(watch));
    }

    private void read(ApiResponse.Watch watch) {
        try {
            watch.frames()
                    .copyTo(
                            new ApiResponse.Frames.Sink() {
                                @Override
                                public void frame(byte[] json) {
                                    frames.add(Json.parseObject(json));
                                }

                                @Override
                                public void flush() {}
                            });
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    ObjectNode next() throws InterruptedException {
        ObjectNode frame = frames.poll(30, TimeUnit.SECONDS);
        assertThat(frame).as("a frame within 30 seconds").isNotNull();
        return frame;
    }

    /** Returns whether no further event arrives within a short time. */
    boolean isQuiet() throws InterruptedException {
        return frames.poll(100, TimeUnit.MILLISECONDS) == null;
    }

    void expect(String type, String name) throws InterruptedException {
        ObjectNode frame = next();
        assertThat(Json.text(frame, "type") + " " + Json.text(frame, "object", "metadata", "name"))
                .isEqualTo(type + " " + name);
    }

    void awaitEnd() throws InterruptedException {
        thread.join(30_000);
        assertThat(thread.isAlive()).isFalse();
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        awaitEnd();
    }
}
