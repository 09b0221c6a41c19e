package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.agent.remotecommand.RemoteCommandSession;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** Connects WebSockets to exec and attach sessions in containers. */
final class ExecWebSocketHandler extends AbstractWebSocketHandler {
    private final StreamSessionOpener sessionOpener;
    private final ExecutorService threads;
    private final Map<String, ExecSession> sessions = new ConcurrentHashMap<>();

    ExecWebSocketHandler(StreamSessionOpener sessionOpener, ExecutorService threads) {
        this.sessionOpener = sessionOpener;
        this.threads = threads;
    }

    private record ExecSession(
            WebSocketSender client, RemoteCommandSession remote, boolean hangUp) {}

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
        var client = new WebSocketSender(socket, threads);
        var request =
                (ExecRequest)
                        Objects.requireNonNull(socket.getAttributes().get(ExecRequest.ATTRIBUTE));
        var protocol = ChannelProtocol.of(socket.getAcceptedProtocol());
        var channels = new ExecChannels(protocol, frame -> client.send(protocol, frame));
        var session = sessionOpener.open(request, channels);
        if (session == null) {
            client.close();
            return;
        }
        var remote = new RemoteCommandSession(session, channels, threads);
        sessions.put(socket.getId(), new ExecSession(client, remote, request.hangUp()));
        threads.execute(() -> {
            try {
                remote.run();
            } finally {
                client.close();
            }
        });
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message)
            throws Exception {
        var session = sessions.get(socket.getId());
        if (session != null) {
            session.remote().received(message.getPayload());
        }
    }

    @Override
    protected void handleTextMessage(WebSocketSession socket, TextMessage message)
            throws Exception {
        var session = sessions.get(socket.getId());
        if (session != null) {
            session.remote().received(ChannelProtocol.parse(message.getPayload()));
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        var session = sessions.remove(socket.getId());
        if (session != null) {
            session.client().close();
            session.remote().close();
            if (session.hangUp()) {
                threads.execute(session.remote()::hangUp);
            }
        }
    }
}
