package dev.kaptan.agent.remotecommand;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Turns WebSocket messages of any size, which arrive in parts, into frames of a bounded size. Each
 * frame starts with its message's channel. Not thread-safe.
 */
public final class MessageSplitter {
    /** Whole groups of base64, after the channel. */
    static final int MAX_FRAME_BYTES = 1 + 32 * 1024;

    private final ChannelProtocol protocol;
    private final Consumer<ByteBuffer> frames;
    private final ByteBuffer pending = ByteBuffer.allocate(MAX_FRAME_BYTES);

    /**
     * @param protocol decides the encoding, whatever the type of a message: Python's client sends
     *     text in a binary protocol
     * @param frames gets buffers that are reused after the call
     */
    public MessageSplitter(ChannelProtocol protocol, Consumer<ByteBuffer> frames) {
        this.protocol = protocol;
        this.frames = frames;
    }

    /** As {@link #addBinary}, for the text's UTF-8. */
    public void addText(String part, boolean last) {
        addBinary(StandardCharsets.UTF_8.encode(part), last);
    }

    /**
     * Adds a part of a message.
     *
     * @throws IllegalArgumentException if the protocol needs base64, and it is not
     */
    public void addBinary(ByteBuffer part, boolean last) {
        while (part.remaining() > pending.remaining()) {
            int fitting = pending.remaining();
            pending.put(part.slice(part.position(), fitting));
            part.position(part.position() + fitting);
            emit();
            pending.position(1);
        }
        pending.put(part);
        if (last && pending.position() > 0) {
            emit();
            pending.clear();
        }
    }

    private void emit() {
        if (!protocol.isText()) {
            frames.accept(pending.slice(0, pending.position()));
            return;
        }
        var data = Base64.getDecoder().decode(pending.slice(1, pending.position() - 1));
        byte channel = (byte) (pending.get(0) - '0');
        frames.accept(ByteBuffer.allocate(1 + data.remaining()).put(channel).put(data).flip());
    }
}
