package dev.kaptan.runtime.cri.stream;

import dev.kaptan.runtime.http.EngineStream;
import dev.kaptan.runtime.spdy.SpdySession;

import java.io.IOException;
import java.io.InputStream;

/** The client's side of SPDY/3.1 on a connection to the engine that was upgraded to it. */
final class SpdyConnection {

    private static final int PIECE = 32 * 1024;

    private final EngineStream connection;
    private final SpdySession frames;

    SpdyConnection(EngineStream connection) {
        this.connection = connection;
        this.frames = new SpdySession(bytes -> connection.out().write(bytes));
    }

    SpdySession frames() {
        return frames;
    }

    /** Hands over everything until the other side says goodbye; then frees what it took. */
    void receive(SpdySession.FrameListener receiver) throws IOException {
        InputStream in = connection.in();
        byte[] buffer = new byte[PIECE];
        try (frames) {
            int count = in.read(buffer);
            while (count >= 0 && frames.receive(buffer, count, receiver)) {
                count = in.read(buffer);
            }
        }
    }

    void close() {
        connection.close();
    }
}
