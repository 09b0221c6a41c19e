package dev.kaptan.agent.portforward;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.agent.remotecommand.ChannelFrameWriter;
import dev.kaptan.agent.remotecommand.ChannelProtocol;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards one connection for each requested port using {@code v4.channel.k8s.io}. For the nth
 * port, channel 2n carries the data and channel 2n + 1 the error message. Both channels start with
 * the port number as two little-endian bytes. The protocol has no half-close.
 */
public final class WebSocketPortForwarder implements PortForwarder {

    private final ChannelFrameWriter client;
    private final Runnable onFinished;
    private final List<ForwardedConnection> connections = new ArrayList<>();
    private final AtomicInteger open;

    private WebSocketPortForwarder(int ports, ChannelFrameWriter client, Runnable onFinished) {
        this.client = client;
        this.onFinished = onFinished;
        this.open = new AtomicInteger(ports);
    }

    /**
     * Starts forwarding the given ports.
     *
     * @param onFinished called when the last connection has closed
     */
    public static WebSocketPortForwarder start(
            ChannelProtocol protocol,
            List<Integer> ports,
            PortDialer dialer,
            ChannelFrameWriter.Sink client,
            Runnable onFinished,
            ExecutorService threads)
            throws IOException {
        var forwards =
                new WebSocketPortForwarder(
                        ports.size(), new ChannelFrameWriter(protocol, client), onFinished);
        for (int port : ports) {
            int channel = 2 * forwards.connections.size();
            var bytes = new byte[] {(byte) port, (byte) (port >> 8)};
            forwards.send(channel, bytes, bytes.length);
            forwards.send(channel + 1, bytes, bytes.length);
            forwards.connections.add(
                    new ForwardedConnection(port, forwards.new ChannelPair(channel), threads));
        }
        forwards.connections.forEach(connection -> connection.start(dialer));
        return forwards;
    }

    private void send(int channel, byte[] bytes, int length) throws IOException {
        client.send((byte) channel, bytes, length);
    }

    @Override
    public void received(ByteBuffer message) {
        if (!message.hasRemaining()) {
            return;
        }
        int channel = message.get() & 0xff;
        if (channel % 2 == 0 && channel / 2 < connections.size()) {
            connections.get(channel / 2).received(message);
        }
    }

    @Override
    public void close() {
        connections.forEach(ForwardedConnection::abort);
    }

    private final class ChannelPair implements ForwardedConnection.ClientEndpoint {
        private final int data;

        ChannelPair(int data) {
            this.data = data;
        }

        @Override
        public void write(byte[] bytes, int length) throws IOException {
            send(data, bytes, length);
        }

        @Override
        public void end(@Nullable String failure) throws IOException {
            try {
                if (failure != null) {
                    var message = failure.getBytes(UTF_8);
                    send(data + 1, message, message.length);
                }
            } finally {
                if (open.decrementAndGet() == 0) {
                    onFinished.run();
                }
            }
        }
    }
}
