package dev.kaptan.testcluster.http;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

/**
 * Sends messages to a WebSocket client and ignores the client's. Public because Jetty calls
 * endpoints by reflection.
 */
public final class WebSocketStream implements Session.Listener.AutoDemanding {

    /** Sends all messages of a connection, which is closed afterwards. */
    @FunctionalInterface
    interface Writer {
        void write(@Nullable String protocol, Sender socket)
                throws IOException, InterruptedException;
    }

    record Sender(Session session) {

        void send(ByteBuffer message, boolean text) throws IOException {
            var sent = new Callback.Completable();
            if (text) {
                session.sendText(StandardCharsets.UTF_8.decode(message).toString(), sent);
            } else {
                session.sendBinary(message, sent);
            }
            try {
                sent.get();
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the stream was closed");
            }
        }

        ApiResponse.Frames.Sink watchSink(boolean text) {
            return new ApiResponse.Frames.Sink() {
                @Override
                public void frame(byte[] event) throws IOException {
                    send(ByteBuffer.wrap(event), text);
                }

                @Override
                public void flush() {}
            };
        }
    }

    private final Writer writer;
    private final ExecutorService threads;
    private volatile @Nullable Future<?> writing;

    WebSocketStream(Writer writer, ExecutorService threads) {
        this.writer = writer;
        this.threads = threads;
    }

    /** Returns the server's WebSocket support, which is loaded for the first upgrade. */
    static synchronized ServerWebSocketContainer container(Server server) {
        var container = ServerWebSocketContainer.get(server.getContext());
        if (container == null) {
            container = ServerWebSocketContainer.ensure(server);
            container.setIdleTimeout(Duration.ZERO);
        }
        return container;
    }

    @Override
    public void onWebSocketOpen(Session session) {
        try {
            writing =
                    threads.submit(() -> {
                        try (session) {
                            writer.write(
                                    session.getUpgradeResponse().getAcceptedSubProtocol(),
                                    new Sender(session));
                        }
                        return null;
                    });
        } catch (RejectedExecutionException clusterClosed) {
            session.disconnect();
        }
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback callback) {
        stopWriting();
        callback.succeed();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        stopWriting();
    }

    private void stopWriting() {
        var task = writing;
        if (task != null) {
            task.cancel(true);
        }
    }
}
