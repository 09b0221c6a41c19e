package dev.kaptan.runtime.cri.stream;

import dev.kaptan.runtime.http.EngineStream;
import dev.kaptan.runtime.spdy.SpdySession;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The client side of an engine connection that was upgraded to SPDY/3.1. */
final class SpdyConnection {

    private static final int CHUNK_BYTES = 64 * 1024;

    private final EngineStream connection;
    private final SpdySession frames;

    SpdyConnection(EngineStream connection) {
        this.connection = connection;
        this.frames =
                new SpdySession(bytes -> connection.out().write(bytes.array(), 0, bytes.limit()));
    }

    SpdySession frames() {
        return frames;
    }

    /**
     * Passes incoming frames to the receiver until the peer ends the SPDY session, then closes the
     * session.
     */
    void receive(SpdySession.FrameListener receiver) throws IOException {
        InputStream in = connection.in();
        byte[] buffer = new byte[CHUNK_BYTES];
        try (frames) {
            int count = in.read(buffer);
            while (count >= 0 && frames.receive(ByteBuffer.wrap(buffer, 0, count), receiver)) {
                count = in.read(buffer);
            }
        }
    }

    void close() {
        connection.close();
    }
}
