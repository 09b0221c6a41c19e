package dev.kaptan.api.http;

import dev.kaptan.api.engine.server.exchange.WebSocketWriter;

import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends messages to a WebSocket client and ignores the client's. Public because Jetty calls
 * endpoints by reflection.
 */
public final class WebSocketStream implements Session.Listener.AutoDemanding {

    private static final Logger log = LoggerFactory.getLogger(WebSocketStream.class);

    /** How long messages wait for a client that does not respond to the first ping. */
    public static final Duration PONG_TIMEOUT = Duration.ofSeconds(2);

    private final CountDownLatch pong = new CountDownLatch(1);
    private final WebSocketWriter writer;
    private final Runnable ended;
    private final Executor threads;
    private volatile @Nullable Future<?> writing;

    WebSocketStream(WebSocketWriter writer, Runnable ended, Executor threads) {
        this.writer = writer;
        this.ended = ended;
        this.threads = threads;
    }

    /** Responds to a handshake. Returns false, without a response, if it is not valid. */
    boolean accept(
            @Nullable String protocol,
            Request request,
            Response response,
            Callback.Completable sent) {
        boolean accepted = false;
        try {
            var unused =
                    sent.exceptionally(failure -> {
                        ended.run();
                        return null;
                    });
            accepted =
                    container(request.getConnectionMetaData().getConnector().getServer())
                            .upgrade(
                                    (offer, reply, done) -> {
                                        if (protocol != null) {
                                            reply.setAcceptedSubProtocol(protocol);
                                        }
                                        reply.setExtensions(List.of());
                                        return this;
                                    },
                                    request,
                                    response,
                                    sent);
            return accepted;
        } finally {
            if (!accepted) {
                ended.run();
            }
        }
    }

    /** Returns the server's WebSocket support, which is loaded for the first upgrade. */
    private static synchronized ServerWebSocketContainer container(Server server) {
        var container = ServerWebSocketContainer.get(server.getContext());
        if (container == null) {
            container = ServerWebSocketContainer.ensure(server);
            container.setIdleTimeout(Duration.ZERO);
        }
        return container;
    }

    @Override
    public void onWebSocketOpen(Session session) {
        var task = new FutureTask<>(() -> write(session), true);
        writing = task;
        try {
            threads.execute(task);
        } catch (RejectedExecutionException stopping) {
            session.disconnect();
        }
    }

    private void write(Session session) {
        try {
            awaitClient(session);
            writer.writeTo((message, text) -> send(session, message, text));
            session.close();
        } catch (IOException | InterruptedException | RuntimeException e) {
            log.debug("A WebSocket stream was cut", e);
            session.disconnect();
        } finally {
            ended.run();
        }
    }

    /**
     * Without TLS, the JDK's client may lose data that arrives together with the handshake's
     * response. A pong shows that it has completed the handshake.
     */
    private void awaitClient(Session session) throws InterruptedException {
        if (!session.isSecure()) {
            session.sendPing(ByteBuffer.allocate(0), org.eclipse.jetty.websocket.api.Callback.NOOP);
            pong.await(PONG_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void onWebSocketPong(ByteBuffer payload) {
        pong.countDown();
    }

    private static void send(Session session, ByteBuffer message, boolean text) throws IOException {
        var sent = new org.eclipse.jetty.websocket.api.Callback.Completable();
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

    @Override
    public void onWebSocketClose(
            int code, String reason, org.eclipse.jetty.websocket.api.Callback callback) {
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
        ended.run();
    }
}
