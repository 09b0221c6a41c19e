package dev.kaptan.agent.remotecommand;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;

/** Sends the data of numbered channels as WebSocket messages. Thread-safe. */
public final class ChannelFrameWriter {

    /** Sends a message. Called by one thread at a time; the buffer is reused after the call. */
    @FunctionalInterface
    public interface Sink {
        void send(ByteBuffer frame) throws IOException;
    }

    private final ChannelProtocol protocol;
    private final Sink sink;
    private ByteBuffer frame = ByteBuffer.allocate(0);

    public ChannelFrameWriter(ChannelProtocol protocol, Sink sink) {
        this.protocol = protocol;
        this.sink = sink;
    }

    /** Sends one message: the channel number, then the data. */
    public synchronized void send(byte channel, byte[] data, int length) throws IOException {
        var payload = ByteBuffer.wrap(data, 0, length);
        if (protocol.isText()) {
            payload = Base64.getEncoder().encode(payload);
        }
        if (frame.capacity() <= payload.remaining()) {
            frame = ByteBuffer.allocate(1 + payload.remaining());
        }
        byte number = (byte) (protocol.isText() ? '0' + channel : channel);
        sink.send(frame.clear().put(number).put(payload).flip());
    }
}
