package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.WebSocketProtocols;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.websocket.server.JettyWebSocketServerContainer;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * Streams a log over WebSocket as binary or base64 text messages, which may split lines anywhere.
 * Client messages are ignored. Public because Jetty calls endpoints by reflection.
 */
public final class WebSocketLogStream implements Session.Listener.AutoDemanding {

    private static final int BUFFER_BYTES = 16 * 1024;
    private static final String BASE64 = "base64.binary.k8s.io";

    /** Upstream's subprotocols. Clients that offer none get binary messages. */
    private static final List<String> PROTOCOLS = List.of("binary.k8s.io", BASE64);

    private final InputStream log;
    private final boolean base64;
    private final Runnable end;

    private WebSocketLogStream(InputStream log, boolean base64, Runnable end) {
        this.log = log;
        this.base64 = base64;
        this.end = end;
    }

    /**
     * Upgrades the connection.
     *
     * @param end closes the log when the client disconnects; may run twice
     */
    static void upgrade(
            InputStream log, HttpServletRequest request, HttpServletResponse response, Runnable end)
            throws IOException {
        var container = JettyWebSocketServerContainer.getContainer(request.getServletContext());
        var protocol = negotiate(WebSocketProtocols.offered(request));
        boolean upgraded =
                container.upgrade(
                        (upgrade, accept) -> {
                            if (protocol != null) {
                                accept.setAcceptedSubProtocol(protocol);
                            }
                            return new WebSocketLogStream(log, BASE64.equals(protocol), end);
                        },
                        request,
                        response);
        if (!upgraded) {
            throw ApiException.badRequest("the request is not a valid WebSocket handshake");
        }
    }

    private static @Nullable String negotiate(List<String> offered) {
        return offered.stream().filter(PROTOCOLS::contains).findFirst().orElse(null);
    }

    @Override
    public void onWebSocketOpen(Session session) {
        session.setIdleTimeout(Duration.ZERO);
        Thread.ofVirtual().name("log-ws").start(() -> send(session));
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback callback) {
        end.run();
        callback.succeed();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        end.run();
    }

    private void send(Session session) {
        try {
            var buffer = new byte[BUFFER_BYTES];
            for (int read = log.read(buffer); read >= 0; read = log.read(buffer)) {
                var sent = new Callback.Completable();
                send(session, buffer, read, sent);
                sent.join();
            }
            session.close(StatusCode.NORMAL, "", Callback.NOOP);
        } catch (IOException | CompletionException e) {
            session.disconnect();
        } finally {
            end.run();
        }
    }

    private void send(Session session, byte[] bytes, int length, Callback sent) {
        if (base64) {
            var part = Arrays.copyOf(bytes, length);
            session.sendText(Base64.getEncoder().encodeToString(part), sent);
        } else {
            session.sendBinary(ByteBuffer.wrap(bytes, 0, length), sent);
        }
    }
}
