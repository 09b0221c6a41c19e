package dev.kaptan.client.cache;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends one request alone while a client has no connection, so that the others use its HTTP/2
 * connection. The JDK's client opens a connection for every request that finds none, and then keeps
 * one: each informer would cost a TLS handshake at every start.
 */
final class FirstRequestGate {

    /** A request up to the headers of its answer, whatever their status. */
    @FunctionalInterface
    interface Request<T> {
        T send() throws IOException, InterruptedException;
    }

    private final Duration patience;
    private final AtomicReference<@Nullable CountDownLatch> connecting = new AtomicReference<>();
    private volatile boolean connected;

    /**
     * @param patience how long a request waits for the first one before it is sent anyway
     */
    FirstRequestGate(Duration patience) {
        this.patience = patience;
    }

    <T> T send(Request<T> request) throws IOException, InterruptedException {
        if (connected) {
            return noting(request);
        }
        var own = new CountDownLatch(1);
        var first = connecting.compareAndExchange(null, own);
        if (first != null) {
            var unused = first.await(patience.toNanos(), TimeUnit.NANOSECONDS);
            return noting(request);
        }
        try {
            return noting(request);
        } finally {
            connecting.set(null);
            own.countDown();
        }
    }

    private <T> T noting(Request<T> request) throws IOException, InterruptedException {
        try {
            T answer = request.send();
            connected = true;
            return answer;
        } catch (IOException unanswered) {
            connected = false;
            throw unanswered;
        }
    }
}
