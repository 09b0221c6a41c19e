package dev.kaptan.client.connect;

import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.inprocess.ResponsePipe;

import io.fabric8.kubernetes.client.http.AsyncBody;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Pushes the body of an in-process response to one of fabric8's consumers. */
final class InProcessBody implements AsyncBody {

    private static final int CHUNK_BYTES = 16 * 1024;

    private final InputStream stream;
    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    InProcessBody(InputStream stream, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        this.stream = stream;
        this.consumer = consumer;
    }

    InputStream stream() {
        return stream;
    }

    /** Returns whether the server has written the whole body. */
    boolean isComplete() {
        return !(stream instanceof ResponsePipe);
    }

    /** A pipe needs another thread, because this one may be its writer. */
    @Override
    public void consume() {
        if (!started.compareAndSet(false, true)) {
            return;
        }
        if (!isComplete()) {
            BlockingIoThreads.builder().name("in-process-body").start(this::copy);
        } else {
            copy();
        }
    }

    private void copy() {
        try (stream) {
            for (var chunk = next(); chunk != null && !done.isDone(); chunk = next()) {
                consumer.consume(List.of(chunk), this);
            }
            done.complete(null);
        } catch (Exception e) {
            done.completeExceptionally(e);
        }
    }

    /** Returns a complete body in one piece, and null at the end. */
    private @Nullable ByteBuffer next() throws IOException {
        var chunk = new byte[isComplete() ? stream.available() : CHUNK_BYTES];
        int length = stream.read(chunk);
        return length <= 0
                ? null
                : ByteBuffer.wrap(length == chunk.length ? chunk : Arrays.copyOf(chunk, length));
    }

    @Override
    public CompletableFuture<Void> done() {
        return done;
    }

    @Override
    public void cancel() {
        done.cancel(false);
        try {
            stream.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
