package dev.kaptan.state.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param type the content type
 */
public record EndpointResponse(int status, String type, String content) {

    private static final String TEXT = "text/plain; charset=utf-8";

    static final EndpointResponse BAD_REQUEST = error(400, "400 Bad Request");
    static final EndpointResponse METHOD_NOT_ALLOWED = error(405, "Method Not Allowed");
    static final EndpointResponse TOO_LARGE = error(431, "431 Request Header Fields Too Large");
    static final EndpointResponse FAILED = error(500, "Internal Server Error");
    static final EndpointResponse BUSY = error(503, "too many concurrent requests");

    /** Returns a plain-text 200 response without a trailing newline. */
    public static EndpointResponse text(String content) {
        return new EndpointResponse(200, TEXT, content);
    }

    /** Returns a one-line error response, as Go's {@code http.Error} writes it. */
    public static EndpointResponse error(int status, String line) {
        return new EndpointResponse(status, TEXT, line + "\n");
    }

    /** Returns the 405 response for a path that supports only GET. */
    public static EndpointResponse methodNotAllowed() {
        return METHOD_NOT_ALLOWED;
    }

    public static EndpointResponse notFound() {
        return error(404, "404 page not found");
    }

    ByteBuf bytes() {
        return Unpooled.copiedBuffer(content, UTF_8);
    }
}
