package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.portforward.PortForwarder;
import dev.kaptan.agent.portforward.SpdyPortForwarder;
import dev.kaptan.agent.portforward.WebSocketPortForwarder;
import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.spdy.SpdySession;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** Connects WebSockets to Pod ports. */
final class PortForwardHandler extends AbstractWebSocketHandler {

    static final String[] PROTOCOLS = {
        SpdyPortForwarder.TUNNELLED, "v4.channel.k8s.io", "v4.base64.channel.k8s.io"
    };

    private final ContainerRuntime runtime;
    private final ExecutorService threads;
    private final Map<String, PortForwardSession> sessions = new ConcurrentHashMap<>();

    PortForwardHandler(ContainerRuntime runtime, ExecutorService threads) {
        this.runtime = runtime;
        this.threads = threads;
    }

    private record PortForwardSession(WebSocketSender client, PortForwarder forwards) {}

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
        var request =
                (PortForwardRequest)
                        Objects.requireNonNull(
                                socket.getAttributes().get(PortForwardRequest.ATTRIBUTE));
        var client = new WebSocketSender(socket, threads);
        sessions.put(
                socket.getId(), new PortForwardSession(client, forwards(socket, request, client)));
    }

    private PortForwarder forwards(
            WebSocketSession socket, PortForwardRequest request, WebSocketSender client)
            throws IOException {
        PortForwarder.PortDialer dialer = port -> runtime.openPort(request.sandboxId(), port);
        if (SpdyPortForwarder.TUNNELLED.equals(socket.getAcceptedProtocol())) {
            var frames = new SpdySession(bytes -> client.send(new BinaryMessage(bytes)));
            return new SpdyPortForwarder(dialer, frames, threads);
        }
        var protocol = ChannelProtocol.of(socket.getAcceptedProtocol());
        return WebSocketPortForwarder.start(
                protocol,
                request.ports(),
                dialer,
                frame -> client.send(protocol, frame),
                client::close,
                threads);
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message)
            throws Exception {
        var session = sessions.get(socket.getId());
        if (session != null) {
            session.forwards().received(message.getPayload());
        }
    }

    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message)
            throws Exception {
        var session = sessions.get(socket.getId());
        if (session != null) {
            session.forwards().received(ChannelProtocol.parse(message.getPayload()));
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        var session = sessions.remove(socket.getId());
        if (session != null) {
            session.client().close();
            session.forwards().close();
        }
    }
}
