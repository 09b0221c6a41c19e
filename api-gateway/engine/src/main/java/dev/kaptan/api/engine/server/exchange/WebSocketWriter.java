package dev.kaptan.api.engine.server.exchange;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Sends all messages of a WebSocket connection, which is closed afterwards. */
@FunctionalInterface
public interface WebSocketWriter {

    void writeTo(Messages client) throws IOException, InterruptedException;

    /** The client's end of the connection. */
    @FunctionalInterface
    interface Messages {

        /** Blocks until the message is sent. Text is UTF-8. */
        void send(ByteBuffer message, boolean text) throws IOException;
    }
}
