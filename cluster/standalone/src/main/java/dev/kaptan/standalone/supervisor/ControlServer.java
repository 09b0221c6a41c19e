package dev.kaptan.standalone.supervisor;

import dev.kaptan.service.CommandErrors;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Serves a {@link ControlSocket}, each request on its own thread. */
public final class ControlServer implements AutoCloseable {

    /** Handles one request. */
    public interface Handler {
        /**
         * Returns the result. The message of an exception becomes the client's error.
         *
         * @param progress sends a progress message to the client
         */
        List<String> handle(List<String> request, Consumer<String> progress)
                throws IOException, InterruptedException;
    }

    private static final Duration ACCEPT_BACKOFF = Duration.ofMillis(100);

    private final ControlSocket socket;
    private final ServerSocketChannel listener;
    private final Handler handler;

    private ControlServer(ControlSocket socket, ServerSocketChannel listener, Handler handler) {
        this.socket = socket;
        this.listener = listener;
        this.handler = handler;
    }

    /**
     * Starts listening, replacing any stale socket file. The caller must hold a lock that excludes
     * other servers for this socket.
     */
    public static ControlServer start(ControlSocket socket, Handler handler) throws IOException {
        Files.createDirectories(socket.path().toAbsolutePath().getParent());
        Files.deleteIfExists(socket.path());
        var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.withAddress(listener::bind);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        var server = new ControlServer(socket, listener, handler);
        Thread.ofPlatform().name("control-socket").daemon().start(server::accept);
        return server;
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                var connection = listener.accept();
                Thread.ofPlatform().name("control-request").daemon().start(() -> serve(connection));
            } catch (IOException closedOrOutOfDescriptors) {
                LockSupport.parkNanos(ACCEPT_BACKOFF.toNanos());
            }
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            ControlSocket.write(connection, respond(ControlSocket.read(connection), connection));
        } catch (IOException clientExited) {
            // The client has disconnected, so the error cannot be reported.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> respond(List<String> request, SocketChannel connection)
            throws InterruptedException {
        try {
            var response = new ArrayList<>(List.of(ControlSocket.RESULT));
            response.addAll(handler.handle(request, line -> sendProgress(connection, line)));
            return response;
        } catch (IOException | RuntimeException e) {
            return List.of(ControlSocket.ERROR, CommandErrors.describe(e));
        }
    }

    private static void sendProgress(SocketChannel connection, String line) {
        try {
            ControlSocket.write(connection, List.of(ControlSocket.PROGRESS, line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        Files.deleteIfExists(socket.path());
    }
}
