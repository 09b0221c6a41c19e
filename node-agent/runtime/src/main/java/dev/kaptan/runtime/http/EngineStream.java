package dev.kaptan.runtime.http;

import dev.kaptan.service.httpclient.Http1Response;

import java.io.InputStream;
import java.io.OutputStream;

/** A streaming response: a log, events, or an upgraded connection. Must be closed. */
public final class EngineStream implements AutoCloseable {

    private final EngineConnection connection;
    private final Http1Response response;

    EngineStream(EngineConnection connection, Http1Response response) {
        this.connection = connection;
        this.response = response;
    }

    public InputStream in() {
        return response.body();
    }

    /**
     * Returns the stream to the engine. Closing it sends end-of-file; the response can still be
     * read.
     */
    public OutputStream out() {
        return connection.out();
    }

    /** Closes the connection, which makes a blocked read fail. Idempotent. */
    @Override
    public void close() {
        connection.close();
    }
}
