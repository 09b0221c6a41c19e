package dev.kaptan.runtime.http;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.OutputStream;

/** A streaming response: a log, events, or an upgraded connection. Must be closed. */
public final class EngineStream implements AutoCloseable {

    private final EngineConnection connection;
    private final ResponseHead head;
    private final InputStream in;

    EngineStream(EngineConnection connection, ResponseHead head) {
        this.connection = connection;
        this.head = head;
        this.in = connection.body(head);
    }

    public InputStream in() {
        return in;
    }

    /**
     * Returns the sending direction. Closing it sends end-of-file, while the peer's output
     * continues.
     */
    public OutputStream out() {
        return connection.out();
    }

    public @Nullable String header(String name) {
        return head.header(name);
    }

    /** Wakes a blocked reader, which then fails. Idempotent. */
    @Override
    public void close() {
        connection.close();
    }
}
