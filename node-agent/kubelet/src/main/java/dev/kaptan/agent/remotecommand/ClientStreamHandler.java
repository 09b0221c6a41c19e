package dev.kaptan.agent.remotecommand;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Processes the data that one client sends, until the client disconnects. */
public interface ClientStreamHandler extends AutoCloseable {

    /**
     * Processes the next chunk of client data. Blocks while the command or Pod port is not reading.
     */
    void received(ByteBuffer chunk) throws IOException;

    /** Releases the client's sessions and connections after it has disconnected. Idempotent. */
    @Override
    void close();
}
