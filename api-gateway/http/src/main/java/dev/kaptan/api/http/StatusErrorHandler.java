package dev.kaptan.api.http;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.MimeTypes;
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

    @Override
    protected void generateResponse(
            Request request,
            Response response,
            int code,
            @Nullable String message,
            @Nullable Throwable cause,
            Callback callback) {
        response.getHeaders().put(JSON);
        response.write(true, ByteBuffer.wrap(body(code, message)), callback);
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
