package dev.kaptan.agent.boot;

import dev.kaptan.agent.remote.ChannelProtocol;
import dev.kaptan.agent.remote.Channels;
import dev.kaptan.agent.remote.RemoteSession;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** Connects WebSockets with commands in containers. */
final class StreamHandler extends AbstractWebSocketHandler {
    private final Commands commands;
    private final ExecutorService threads;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    StreamHandler(Commands commands, ExecutorService threads) {
        this.commands = commands;
        this.threads = threads;
    }

    private record Session(ClientSocket client, RemoteSession remote, boolean hangUp) {}

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
        var client = new ClientSocket(socket, threads);
        var request =
                (StreamRequest)
                        Objects.requireNonNull(socket.getAttributes().get(StreamRequest.ATTRIBUTE));
        var protocol = ChannelProtocol.of(socket.getAcceptedProtocol());
        var channels = new Channels(protocol, frame -> client.send(protocol, frame));
        var session = commands.open(request, channels);
        if (session == null) {
            client.close();
            return;
        }
        var remote = new RemoteSession(session, channels, threads);
        sessions.put(socket.getId(), new Session(client, remote, request.hangUp()));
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
