package dev.kaptan.service;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * Binds a server to an address that the host may not have yet, such as that of the Pod bridge,
 * which is created after the servers have started. The JDK has no {@code IP_FREEBIND}, so the bind
 * is retried until it succeeds. Thread-safe.
 */
public final class RetryingSocketBinder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RetryingSocketBinder.class);

    /**
     * The initial retry interval. It is short, so that the server listens before the first
     * container on a new bridge has started.
     */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /**
     * The number of attempts (five minutes) before retries slow down. By then, the host probably
     * has no container engine.
     */
    private static final int FAST_ATTEMPTS = 3_000;

    private static final Duration SLOW_INTERVAL = Duration.ofSeconds(2);

    /** Opens a server's sockets. */
    @FunctionalInterface
    public interface Binder {

        /**
         * Starts serving at the address and returns immediately.
         *
         * @return a handle that stops the server
         * @throws IOException if the address cannot be bound; nothing is left open
         */
        Closeable bind(InetSocketAddress address) throws IOException;
    }

    private final InetSocketAddress address;
    private final Binder binder;
    private Closeable server = () -> {};
    private boolean closed;

    private RetryingSocketBinder(InetSocketAddress address, Binder binder) {
        this.address = address;
        this.binder = binder;
    }

    /** Tries to bind on the calling thread, and retries in the background if that fails. */
    public static RetryingSocketBinder start(InetSocketAddress address, Binder binder) {
        var bind = new RetryingSocketBinder(address, binder);
        if (!bind.attempt(0)) {
            BlockingIoThreads.builder().name("bind-" + address.getPort()).start(bind::retry);
        }
        return bind;
    }

    private void retry() {
        try {
            long attempts = 0;
            do {
                Thread.sleep(++attempts < FAST_ATTEMPTS ? INTERVAL : SLOW_INTERVAL);
            } while (!attempt(attempts));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tries to bind; returns whether no further attempt is needed. */
    private synchronized boolean attempt(long number) {
        try {
            if (!closed) {
                server = binder.bind(address);
            }
            return true;
        } catch (IOException e) {
            if (number == FAST_ATTEMPTS) {
                LOG.warn("Pods cannot reach the server at {}: {}", address, e.getMessage());
            }
            return false;
        }
    }

    /** Stops the server, or stops retrying if it has not been bound yet. Idempotent. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            server.close();
        } catch (IOException e) {
            LOG.debug("the server at {} did not close cleanly", address, e);
        }
    }
}
