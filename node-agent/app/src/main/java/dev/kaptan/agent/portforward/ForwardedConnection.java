package dev.kaptan.agent.portforward;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.adapter.BoundedPipe;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;

/** One connection of a client with a port, and the threads that carry its bytes. */
final class ForwardedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardedConnection.class);
    private static final int CHUNK = 32 * 1024;

    /** The client's side of the connection. */
    interface ClientEndpoint {
        void answer(byte[] bytes, int length) throws IOException;

        /**
         * @param failure why there was no connection, null if there was one
         */
        void end(@Nullable String failure) throws IOException;
    }

    private final int port;
    private final ClientEndpoint client;
    private final ExecutorService threads;
    private final BoundedPipe requests = new BoundedPipe();

    /** The connection while there is one; {@link #LEFT} once the client has given it up. */
    private final AtomicReference<@Nullable AutoCloseable> connection = new AtomicReference<>();

    private static final AutoCloseable LEFT = () -> {};

    ForwardedConnection(int port, ClientEndpoint client, ExecutorService threads) {
        this.port = port;
        this.client = client;
        this.threads = threads;
    }

    void start(PortForwarder.PortDialer dialer) {
        threads.execute(() -> {
            try {
                client.end(carry(dialer));
            } catch (IOException e) {
                LOG.debug("The client of port {} left: {}", port, e.getMessage());
            }
        });
    }

    /** Returns why there was no connection, or null. */
    private @Nullable String carry(PortForwarder.PortDialer dialer) throws IOException {
        try (var opened = dialer.open(port)) {
            if (!connection.compareAndSet(null, opened)) {
                return null;
            }
            threads.execute(() -> passRequests(opened));
            passAnswers(opened.in());
            return connection.get() == LEFT ? null : opened.failure();
        } catch (ContainerRuntimeException e) {
            return connection.get() == LEFT ? null : String.valueOf(e.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return "the node agent is stopping";
        } finally {
            requests.input().close();
        }
    }

    private void passAnswers(InputStream answers) throws IOException {
        var buffer = new byte[CHUNK];
        for (int read = read(answers, buffer); read >= 0; read = read(answers, buffer)) {
            client.answer(buffer, read);
        }
    }

    /** Returns -1 also where the server breaks the connection, or the client has given it up. */
    private int read(InputStream answers, byte[] buffer) {
        try {
            return answers.read(buffer);
        } catch (IOException e) {
            LOG.debug("The server on port {} left: {}", port, e.getMessage());
            return -1;
        }
    }

    private void passRequests(PortConnection opened) {
        try (var out = opened.out()) {
            requests.input().transferTo(out);
        } catch (IOException e) {
            LOG.debug("The server on port {} left: {}", port, e.getMessage());
        }
    }

    void received(byte[] bytes) {
        requests.write(bytes);
    }

    /** The client sends no more; the server may still answer. */
    void ended() {
        requests.end();
    }

    /** The client has given the connection up. */
    void abandon() {
        var opened = connection.getAndSet(LEFT);
        try {
            requests.input().close();
            if (opened != null) {
                opened.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("connections can be closed at any time", e);
        }
    }
}
