package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.portforward.SpdyPortForwarder;
import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.remotecommand.MessageSplitter;

import jakarta.servlet.http.HttpServletRequest;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The server side of a WebSocket, which any thread may write to. Periodic pings detect a
 * disconnected client, which would otherwise go unnoticed while the stream is idle. Public because
 * Jetty calls endpoints by reflection.
 */
public final class WebSocketConnection implements Session.Listener.AutoDemanding {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketConnection.class);
    private static final int SECONDS_BETWEEN_PINGS = 30;
    private static final int INPUT_BUFFER_BYTES = 32 * 1024;

    /** Receives the client's messages as the frames of a {@link MessageSplitter}. */
    interface Receiver {
        void received(ByteBuffer frame) throws IOException;
    }

    /** What a connection does with the client's messages, and when the client has left. */
    record Streams(Receiver receiver, Runnable disconnected) {}

    /** Starts serving a connection that has just opened. */
    interface StreamsFactory {
        /** Returns null to close the connection. */
        @Nullable Streams begin(WebSocketConnection client) throws IOException;
    }

    private final StreamsFactory factory;
    private final ExecutorService threads;
    private final ReentrantLock sending = new ReentrantLock();
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable MessageSplitter splitter;
    private volatile @Nullable Session socket;
    private @Nullable Streams streams;
    private boolean disconnected;

    WebSocketConnection(StreamsFactory factory, ExecutorService threads) {
        this.factory = factory;
        this.threads = threads;
    }

    /**
     * Responds to the handshake, with one of the client's subprotocols.
     *
     * @throws PodOrContainerLookupException if the request is not a WebSocket handshake, or offers
     *     no known subprotocol
     */
    void accept(HttpServletRequest handshake, List<String> protocols) throws IOException {
        var request = ServletContextRequest.getServletContextRequest(handshake);
        var offered = request.getHeaders().getCSV("Sec-WebSocket-Protocol", false);
        if (!offered.isEmpty() && ChannelProtocol.choose(offered, protocols).isEmpty()) {
            throw PodOrContainerLookupException.forbidden(
                    "requested protocol(s) are not supported: %s; supports %s"
                            .formatted(offered, protocols));
        }
        var container = container(request.getConnectionMetaData().getConnector().getServer());
        try (var sent = Blocker.callback()) {
            boolean accepted =
                    container.upgrade(
                            (offer, reply, done) -> {
                                ChannelProtocol.choose(offer.getSubProtocols(), protocols)
                                        .ifPresent(reply::setAcceptedSubProtocol);
                                reply.setExtensions(List.of());
                                return this;
                            },
                            request,
                            request.getServletContextResponse(),
                            sent);
            if (!accepted) {
                sent.succeeded();
                throw PodOrContainerLookupException.badRequest("Upgrade request required");
            }
            sent.block();
        }
    }

    /** Returns the server's WebSocket support, which is loaded for the first upgrade. */
    private static synchronized ServerWebSocketContainer container(Server server) {
        var container = ServerWebSocketContainer.get(server.getContext());
        if (container == null) {
            container = ServerWebSocketContainer.ensure(server);
            container.setIdleTimeout(Duration.ZERO);
            container.setInputBufferSize(INPUT_BUFFER_BYTES);
        }
        return container;
    }

    @Override
    public void onWebSocketOpen(Session session) {
        socket = session;
        threads.execute(this::ping);
        try {
            var begun = factory.begin(this);
            if (begun == null) {
                close();
            } else if (!attach(begun)) {
                begun.disconnected().run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false if the client has left in the meantime. */
    private synchronized boolean attach(Streams begun) {
        streams = disconnected ? null : begun;
        return !disconnected;
    }

    private synchronized @Nullable Streams detach() {
        var current = streams;
        streams = null;
        disconnected = true;
        return current;
    }

    private synchronized @Nullable Streams streams() {
        return streams;
    }

    @Override
    public void onWebSocketPartialBinary(ByteBuffer part, boolean last, Callback consumed) {
        if (SpdyPortForwarder.TUNNELLED.equals(protocol())) {
            receive(part);
        } else {
            splitter().addBinary(part, last);
        }
        consumed.succeed();
    }

    @Override
    public void onWebSocketPartialText(String part, boolean last) {
        splitter().addText(part, last);
    }

    /** Jetty delivers one part at a time. */
    private MessageSplitter splitter() {
        if (splitter == null) {
            splitter = new MessageSplitter(ChannelProtocol.of(protocol()), this::receive);
        }
        return splitter;
    }

    private void receive(ByteBuffer frame) {
        var current = streams();
        try {
            if (current != null) {
                current.receiver().received(frame);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Jetty then closes the connection. */
    @Override
    public void onWebSocketError(Throwable cause) {
        LOG.debug("A WebSocket failed", cause);
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback done) {
        closed.countDown();
        var current = detach();
        if (current != null) {
            current.disconnected().run();
        }
        done.succeed();
    }

    /** Returns the agreed subprotocol, or null if there is none. */
    @Nullable String protocol() {
        return socket().getUpgradeResponse().getAcceptedSubProtocol();
    }

    void send(ChannelProtocol protocol, ByteBuffer frame) throws IOException {
        if (protocol.isText()) {
            await(sent -> socket().sendText(StandardCharsets.UTF_8.decode(frame).toString(), sent));
        } else {
            sendBinary(frame);
        }
    }

    void sendBinary(ByteBuffer message) throws IOException {
        await(sent -> socket().sendBinary(message, sent));
    }

    private void await(Consumer<Callback> write) throws IOException {
        sending.lock();
        try {
            Callback.Completable.with(write::accept).get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the stream was closed");
        } finally {
            sending.unlock();
        }
    }

    private void ping() {
        try {
            while (!closed.await(SECONDS_BETWEEN_PINGS, TimeUnit.SECONDS)) {
                await(sent -> socket().sendPing(ByteBuffer.allocate(0), sent));
            }
        } catch (IOException gone) {
            close();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the WebSocket. Idempotent. */
    void close() {
        closed.countDown();
        socket().close();
    }

    private Session socket() {
        return Objects.requireNonNull(socket, "the WebSocket is not open");
    }
}
