package dev.kaptan.gateway.server;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.http2.hpack.HpackException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/**
 * Writes a Status response when Jetty rejects a request before our code sees it, for example
 * because of a malformed header.
 */
final class StatusErrorHandler extends ErrorHandler {

    private static final HttpField JSON =
            new HttpField(HttpHeader.CONTENT_TYPE, MimeTypes.Type.APPLICATION_JSON.asString());

    private static final byte[] NO_TOKEN =
            body(
                    HttpStatus.UNAUTHORIZED_401,
                    "Unauthorized: the Authorization header has no token after Bearer");

    @Override
    protected void generateResponse(
            Request request,
            Response response,
            int code,
            @Nullable String message,
            @Nullable Throwable cause,
            Callback callback) {
        response.getHeaders().put(JSON);
        if (isEmptyToken(cause)) {
            response.setStatus(HttpStatus.UNAUTHORIZED_401);
            response.write(true, ByteBuffer.wrap(NO_TOKEN), callback);
        } else {
            response.write(true, ByteBuffer.wrap(body(code, message)), callback);
        }
    }

    /**
     * Returns whether Jetty rejected an empty bearer token, as sent by scripts with an unset
     * variable. HTTP/2 forbids header values that end in a space (RFC 9113, 8.2.1).
     */
    private static boolean isEmptyToken(@Nullable Throwable cause) {
        for (var each = cause; each != null; each = each.getCause()) {
            if (each instanceof HpackException.StreamException
                    && String.valueOf(each.getMessage()).endsWith(" value Bearer ")) {
                return true;
            }
        }
        return false;
    }

    private static byte[] body(int code, @Nullable String message) {
        String text = message == null ? HttpStatus.getMessage(code) : message;
        return Json.bytes(new Status(Status.FAILURE, text, reason(code), null, code).toJson());
    }

    private static String reason(int code) {
        return switch (code) {
            case HttpStatus.BAD_REQUEST_400 -> "BadRequest";
            case HttpStatus.REQUEST_TIMEOUT_408, HttpStatus.GATEWAY_TIMEOUT_504 -> "Timeout";
            case HttpStatus.PAYLOAD_TOO_LARGE_413 -> "RequestEntityTooLarge";
            case HttpStatus.SERVICE_UNAVAILABLE_503 -> "ServiceUnavailable";
            case HttpStatus.UNAUTHORIZED_401 -> "Unauthorized";
            default -> code >= HttpStatus.INTERNAL_SERVER_ERROR_500 ? "InternalError" : "";
        };
    }
}
