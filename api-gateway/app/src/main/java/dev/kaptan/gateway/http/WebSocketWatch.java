package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Watch;
import dev.kaptan.api.model.status.ApiException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.websocket.server.JettyWebSocketServerContainer;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/**
 * Streams a watch over WebSocket, one message per event. Client messages are ignored. Public
 * because Jetty calls endpoints by reflection.
 */
public final class WebSocketWatch implements Session.Listener.AutoDemanding {

    private final Watch watch;
    private final Runnable ended;
    private Thread sending = Thread.currentThread();

    private WebSocketWatch(Watch watch, Runnable ended) {
        this.watch = watch;
        this.ended = ended;
    }

    /** Upgrades the connection. {@code ended} runs when the watch ends. */
    static void upgrade(
            Watch watch, HttpServletRequest request, HttpServletResponse response, Runnable ended)
            throws IOException {
        var container = JettyWebSocketServerContainer.getContainer(request.getServletContext());
        var protocol = WebSocketProtocols.offered(request).stream().findFirst();
        boolean upgraded =
                container.upgrade(
                        (upgrade, accept) -> {
                            protocol.ifPresent(accept::setAcceptedSubProtocol);
                            return new WebSocketWatch(watch, ended);
                        },
                        request,
                        response);
        if (!upgraded) {
            ended.run();
            throw ApiException.badRequest("the request is not a valid WebSocket handshake");
        }
    }

    @Override
    public void onWebSocketOpen(Session session) {
        session.setIdleTimeout(Duration.ZERO);
        sending = Thread.ofVirtual().name("watch-ws").start(() -> send(session));
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback callback) {
        sending.interrupt();
        callback.succeed();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        sending.interrupt();
    }

    private void send(Session session) {
        try {
            watch.frames().copyTo(new MessageSink(session, watch.text()));
            session.close(StatusCode.NORMAL, "", Callback.NOOP);
        } catch (IOException | CompletionException e) {
            session.disconnect();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended.run();
        }
    }

    private record MessageSink(Session session, boolean text) implements Frames.Sink {
        @Override
        public void frame(byte[] event) throws IOException {
            var sent = new Callback.Completable();
            if (text) {
                session.sendText(new String(event, StandardCharsets.UTF_8), sent);
            } else {
                session.sendBinary(ByteBuffer.wrap(event), sent);
            }
            sent.join();
        }

        @Override
        public void flush() {}
    }
}
