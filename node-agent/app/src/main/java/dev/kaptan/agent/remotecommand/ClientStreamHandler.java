package dev.kaptan.agent.remotecommand;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Processes the data that one client sends, until the client disconnects. */
public interface ClientStreamHandler extends AutoCloseable {

    /** Processes the next chunk; blocks while the command or server is not reading. */
    void received(ByteBuffer chunk) throws IOException;

    /** Releases everything that the disconnected client started. Idempotent. */
    @Override
    void close();
}
