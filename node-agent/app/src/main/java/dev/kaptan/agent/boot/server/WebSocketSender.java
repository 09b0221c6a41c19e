package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.remotecommand.ChannelProtocol;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.PingMessage;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketMessage;
import org.springframework.web.socket.WebSocketSession;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends WebSocket messages to one client from any thread. Periodic pings detect a disconnected
 * client, which would otherwise go unnoticed while the stream is idle.
 */
final class WebSocketSender {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketSender.class);
    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int SECONDS_BETWEEN_PINGS = 30;

    private final WebSocketSession socket;
    private final ReentrantLock sending = new ReentrantLock();
    private final CountDownLatch closed = new CountDownLatch(1);

    WebSocketSender(WebSocketSession socket, ExecutorService threads) {
        this.socket = socket;
        socket.setBinaryMessageSizeLimit(MAX_MESSAGE_BYTES);
        socket.setTextMessageSizeLimit(MAX_MESSAGE_BYTES);
        threads.execute(this::ping);
    }

    void send(ChannelProtocol protocol, ByteBuffer frame) throws IOException {
        send(protocol.isText() ? new TextMessage(frame.array()) : new BinaryMessage(frame));
    }

    void send(WebSocketMessage<?> message) throws IOException {
        sending.lock();
        try {
            socket.sendMessage(message);
        } finally {
            sending.unlock();
        }
    }

    private void ping() {
        try {
            while (!closed.await(SECONDS_BETWEEN_PINGS, TimeUnit.SECONDS)) {
                send(new PingMessage());
            }
        } catch (IOException gone) {
            close();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes the WebSocket. Idempotent, and required even if the client has already disconnected.
     */
    void close() {
        closed.countDown();
        try {
            socket.close();
        } catch (IOException gone) {
            LOG.debug("The client had already disconnected: {}", gone.getMessage());
        }
    }
}
