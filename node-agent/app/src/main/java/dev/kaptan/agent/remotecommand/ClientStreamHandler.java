package dev.kaptan.agent.remotecommand;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Takes what one client sends, until the client leaves. */
public interface ClientStreamHandler extends AutoCloseable {

    /** Takes the next piece; waits while a command or server does not take what it is sent. */
    void received(ByteBuffer piece) throws IOException;

    /** The client left: ends everything that it began. Idempotent. */
    @Override
    void close();
}
