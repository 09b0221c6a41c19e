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

    private final Consumer<ByteBuffer> frames;
    private final ByteBuffer pending = ByteBuffer.allocate(MAX_FRAME_BYTES);

    /**
     * @param frames may keep each frame
     */
    public MessageSplitter(Consumer<ByteBuffer> frames) {
        this.frames = frames;
    }

    public void addBinary(ByteBuffer part, boolean last) {
        add(part, last, false);
    }

    /**
     * Adds a part of a channel's digit and base64.
     *
     * @throws IllegalArgumentException if it is not valid base64
     */
    public void addText(String part, boolean last) {
        add(StandardCharsets.ISO_8859_1.encode(part), last, true);
    }

    private void add(ByteBuffer part, boolean last, boolean text) {
        while (part.remaining() > pending.remaining()) {
            int fitting = pending.remaining();
            pending.put(part.slice(part.position(), fitting));
            part.position(part.position() + fitting);
            emit(text);
            pending.position(1);
        }
        pending.put(part);
        if (last && pending.position() > 0) {
            emit(text);
            pending.clear();
        }
    }

    private void emit(boolean text) {
        var data = pending.slice(1, pending.position() - 1);
        if (text) {
            data = Base64.getDecoder().decode(data);
        }
        byte channel = (byte) (pending.get(0) - (text ? '0' : 0));
        frames.accept(ByteBuffer.allocate(1 + data.remaining()).put(channel).put(data).flip());
    }
}
