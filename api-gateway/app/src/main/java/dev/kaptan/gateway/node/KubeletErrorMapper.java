package dev.kaptan.gateway.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.service.httpclient.Http1Response;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Converts a kubelet's error response to a Status, like upstream's GenericHttpResponseChecker. */
final class KubeletErrorMapper {

    private static final int MAX_MESSAGE_BYTES = 4 * 1024;

    private KubeletErrorMapper() {}

    static ApiException of(Http1Response response) throws IOException {
        var text =
                new String(response.body().readNBytes(MAX_MESSAGE_BYTES), StandardCharsets.UTF_8)
                        .strip();
        if (text.startsWith("{")) {
            return fromStatus(response.code(), text);
        }
        return fromText(response.code(), text);
    }

    private static ApiException fromStatus(int code, String json) {
        try {
            var status = Status.of(Json.parseObject(json.getBytes(StandardCharsets.UTF_8)));
            return status.code() == 0 ? fromText(code, json) : ApiException.of(status);
        } catch (MalformedBodyException e) {
            return fromText(code, json);
        }
    }

    private static ApiException fromText(int code, String text) {
        return switch (code) {
            case 400 -> ApiException.badRequest(text);
            case 500 -> ApiException.internalError(new IOException(text));
            case 404 -> status(404, "NotFound", notFound(text));
            case 501 -> ApiException.notImplemented(text);
            default -> status(code, "", "the node agent returned status " + code + ": " + text);
        };
    }

    private static String notFound(String text) {
        return "the server could not find the requested resource (" + text + ")";
    }

    private static ApiException status(int code, String reason, String message) {
        return ApiException.of(new Status(Status.FAILURE, message, reason, null, code));
    }
}
