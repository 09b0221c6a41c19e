package dev.kaptan.client.cache;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Delays other requests until the first request has connected, so that they reuse its HTTP/2
 * connection. Otherwise the JDK client opens a connection per request and keeps only one, which
 * costs one TLS handshake per informer at startup.
 */
final class FirstRequestGate {

    /** Sends a request and returns once the response headers arrive, regardless of the status. */
    @FunctionalInterface
    interface Request<T> {
        T send() throws IOException, InterruptedException;
    }

    private final Duration timeout;
    private final AtomicReference<@Nullable CountDownLatch> connecting = new AtomicReference<>();
    private volatile boolean connected;

    /**
     * @param timeout how long a request waits for the first one before it is sent anyway
     */
    FirstRequestGate(Duration timeout) {
        this.timeout = timeout;
    }

    <T> T send(Request<T> request) throws IOException, InterruptedException {
        if (connected) {
            return sendAndTrackConnection(request);
        }
        var own = new CountDownLatch(1);
        var first = connecting.compareAndExchange(null, own);
        if (first != null) {
            var unused = first.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return sendAndTrackConnection(request);
        }
        try {
            return sendAndTrackConnection(request);
        } finally {
            connecting.set(null);
            own.countDown();
        }
    }

    private <T> T sendAndTrackConnection(Request<T> request)
            throws IOException, InterruptedException {
        try {
            T response = request.send();
            connected = true;
            return response;
        } catch (IOException unanswered) {
            connected = false;
            throw unanswered;
        }
    }
}
