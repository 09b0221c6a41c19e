package dev.kaptan.client.connect;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.ByteArrayBodyHandler;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Cancels a buffered response that is too large or takes too long. fabric8's own timeout only
 * covers the headers. Streams, such as watches, are not limited here.
 */
final class ResponseLimitInterceptor implements Interceptor {

    static final String NAME = "RESPONSE_LIMITS";

    /** Thrown when a response exceeds the size limit. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(HttpRequest request, long maxBytes) {
            super(
                    "the response to %s %s is larger than %d bytes"
                            .formatted(request.method(), request.uri().getPath(), maxBytes));
        }
    }

    private static final long SMALLEST_LIMIT_BYTES = 32L << 20;

    /** A body may use 1/16 of the heap, because decoding copies it several times. */
    private static final int HEAP_FRACTION = 16;

    private final long maxBytes;
    private final Duration timeout;

    /**
     * @param timeout the time allowed for reading the body after the headers have arrived
     */
    ResponseLimitInterceptor(long maxBytes, Duration timeout) {
        this.maxBytes = maxBytes;
        this.timeout = timeout;
    }

    /** Creates an interceptor whose size limit is 1/16 of the heap, but at least 32 MiB. */
    static ResponseLimitInterceptor forHeap(Duration timeout) {
        return new ResponseLimitInterceptor(
                Math.max(SMALLEST_LIMIT_BYTES, Runtime.getRuntime().maxMemory() / HEAP_FRACTION),
                timeout);
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        return isBuffered(consumer) ? new SizeLimitingConsumer(consumer, request) : consumer;
    }

    @Override
    public void after(
            HttpRequest request,
            HttpResponse<?> response,
            AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (response.body() instanceof AsyncBody body
                && isBuffered(consumer)
                && !(body instanceof InProcessBody local && local.isComplete())) {
            var unused =
                    body.done()
                            .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                            .whenComplete((done, failure) -> {
                                if (failure != null) {
                                    body.cancel();
                                }
                            });
        }
    }

    /**
     * Returns whether the whole body is buffered. The consumer is null for a WebSocket handshake.
     */
    static boolean isBuffered(AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer) {
        return consumer != null && consumer.unwrap(ByteArrayBodyHandler.class) != null;
    }

    /** Throws when the body exceeds the limit, which makes fabric8 cancel the request. */
    private final class SizeLimitingConsumer implements AsyncBody.Consumer<List<ByteBuffer>> {

        private final AsyncBody.Consumer<List<ByteBuffer>> next;
        private final HttpRequest request;
        private long bytes;

        SizeLimitingConsumer(AsyncBody.Consumer<List<ByteBuffer>> next, HttpRequest request) {
            this.next = next;
            this.request = request;
        }

        @Override
        public void consume(List<ByteBuffer> buffers, AsyncBody body) throws Exception {
            for (ByteBuffer buffer : buffers) {
                bytes += buffer.remaining();
            }
            if (bytes > maxBytes) {
                throw new TooLargeException(request, maxBytes);
            }
            next.consume(buffers, body);
        }

        @Override
        public <U> U unwrap(Class<U> target) {
            return next.unwrap(target);
        }
    }
}
