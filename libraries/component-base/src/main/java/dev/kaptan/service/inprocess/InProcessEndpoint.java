package dev.kaptan.service.inprocess;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * A component that the API server in its process can call without a connection. Requests have no
 * body.
 */
@FunctionalInterface
public interface InProcessEndpoint {

    /** A complete HTTP response. */
    @SuppressWarnings("ArrayRecordComponent") // handed over, never compared
    record Response(int code, String contentType, byte[] body) {
        public static Response json(byte[] body) {
            return new Response(200, "application/json", body);
        }

        public static Response text(int code, String text) {
            return new Response(
                    code, "text/plain;charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** A connection that carries HTTP/1.1 without TLS, for requests that are authorized. */
    record Connection(InputStream in, OutputStream out, Closeable transport) {}

    /**
     * Handles a request that the API server has authorized.
     *
     * @param target the path and the query
     * @return null if the request needs a connection, as streams do
     */
    @Nullable Response handle(String method, URI target);
}
