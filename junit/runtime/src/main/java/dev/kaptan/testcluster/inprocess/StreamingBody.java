package dev.kaptan.testcluster.inprocess;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.client.http.AsyncBody;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Pushes a response body to one of fabric8's own consumers, such as a watch, on a new thread. */
final class StreamingBody implements AsyncBody {

    private static final int CHUNK_BYTES = 16 * 1024;

    private final InputStream body;
    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    StreamingBody(InputStream body, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        this.body = body;
        this.consumer = consumer;
    }

    @Override
    public void consume() {
        if (started.compareAndSet(false, true)) {
            BlockingIoThreads.builder().name("in-process-body").start(this::copy);
        }
    }

    private void copy() {
        try (body) {
            var chunk = new byte[CHUNK_BYTES];
            for (int length = body.read(chunk);
                    length >= 0 && !done.isDone();
                    length = body.read(chunk)) {
                consumer.consume(List.of(ByteBuffer.wrap(Arrays.copyOf(chunk, length))), this);
            }
            done.complete(null);
        } catch (Exception e) {
            done.completeExceptionally(e);
        }
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    public void cancel() {
        done.cancel(false);
        try {
            body.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
