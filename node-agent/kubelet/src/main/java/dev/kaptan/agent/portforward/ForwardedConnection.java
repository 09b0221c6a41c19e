package dev.kaptan.agent.portforward;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.adapter.BoundedPipe;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One forwarded connection between a client and a Pod port, with the threads that copy its data.
 */
final class ForwardedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardedConnection.class);
    private static final int CHUNK = 32 * 1024;

    /** The client's side of the connection. */
    interface ClientEndpoint {
        void write(byte[] bytes, int length) throws IOException;

        /**
         * Signals the end of the connection to the client.
         *
         * @param failure why the connection could not be established, or null if it was
         */
        void end(@Nullable String failure) throws IOException;
    }

    private final int port;
    private final ClientEndpoint client;
    private final ExecutorService threads;
    private final BoundedPipe requests = new BoundedPipe();

    /** The open connection, or {@link #ABORTED} once the client has aborted it. */
    private final AtomicReference<@Nullable AutoCloseable> connection = new AtomicReference<>();

    private static final AutoCloseable ABORTED = () -> {};

    ForwardedConnection(int port, ClientEndpoint client, ExecutorService threads) {
        this.port = port;
        this.client = client;
        this.threads = threads;
    }

    void start(PortForwarder.PortDialer dialer) {
        threads.execute(() -> {
            try {
                client.end(forward(dialer));
            } catch (IOException e) {
                LOG.debug("The client of port {} disconnected: {}", port, e.getMessage());
            }
        });
    }

    /**
     * Connects to the Pod port and copies data until the connection ends. Returns the error if
     * connecting failed, otherwise null.
     */
    private @Nullable String forward(PortForwarder.PortDialer dialer) throws IOException {
        try (var opened = dialer.open(port)) {
            if (!connection.compareAndSet(null, opened)) {
                return null;
            }
            threads.execute(() -> copyToServer(opened));
            copyToClient(opened.in());
            return connection.get() == ABORTED ? null : opened.failure();
        } catch (ContainerRuntimeException e) {
            return connection.get() == ABORTED ? null : String.valueOf(e.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return "the node agent is stopping";
        } finally {
            requests.closeReader();
        }
    }

    private void copyToClient(InputStream responses) throws IOException {
        var buffer = new byte[CHUNK];
        for (int read = read(responses, buffer); read >= 0; read = read(responses, buffer)) {
            client.write(buffer, read);
        }
    }

    /**
     * Reads from the Pod port. Returns -1 at the end of the stream, and also after a reset or
     * abort.
     */
    private int read(InputStream responses, byte[] buffer) {
        try {
            return responses.read(buffer);
        } catch (IOException e) {
            LOG.debug("The server on port {} disconnected: {}", port, e.getMessage());
            return -1;
        }
    }

    private void copyToServer(PortConnection opened) {
        try (var out = opened.out()) {
            requests.input().transferTo(out);
        } catch (IOException e) {
            LOG.debug("The server on port {} disconnected: {}", port, e.getMessage());
        }
    }

    void received(ByteBuffer bytes) {
        requests.write(bytes);
    }

    /** Signals that the client has finished sending; the server may still respond. */
    void halfClose() {
        requests.end();
    }

    /** Closes the connection because the client has aborted it. */
    void abort() {
        var opened = connection.getAndSet(ABORTED);
        requests.closeReader();
        try {
            if (opened != null) {
                opened.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("failed to close the forwarded connection", e);
        }
    }
}
