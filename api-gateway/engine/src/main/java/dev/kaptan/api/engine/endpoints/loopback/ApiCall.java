package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * An HTTP request before authentication, independent of the server that received it.
 *
 * @param path the decoded path
 * @param headers returns the values of a header, or an empty list
 */
public record ApiCall(
        String method,
        String path,
        QueryParameters query,
        Function<String, List<String>> headers,
        ApiRequest.Body body) {

    private static final int LIMIT_BYTES = 3 * 1024 * 1024;

    /** Returns the first value of a header. */
    public String header(String name, String otherwise) {
        var values = headers.apply(name);
        return values.isEmpty() ? otherwise : values.getFirst();
    }

    /**
     * Parses a query string.
     *
     * @throws ApiException BadRequest if it has an invalid escape
     */
    public static QueryParameters parseQuery(@Nullable String raw) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (var pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            var name = equals < 0 ? pair : pair.substring(0, equals);
            var value = equals < 0 ? "" : pair.substring(equals + 1);
            if (!name.isEmpty()) {
                values.computeIfAbsent(decoded(name), any -> new ArrayList<>(1))
                        .add(decoded(value));
            }
        }
        return new QueryParameters(values);
    }

    private static String decoded(String raw) {
        try {
            return URLDecoder.decode(raw, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw ApiException.badRequest("invalid URL escape in the query: " + raw);
        }
    }

    /**
     * Reads a request body.
     *
     * @throws ApiException if it cannot be read or exceeds upstream's limit of 3 MiB
     */
    public static byte[] readBody(InputStream body) {
        try {
            var bytes = body.readNBytes(LIMIT_BYTES + 1);
            if (bytes.length > LIMIT_BYTES) {
                throw ApiException.requestEntityTooLarge(LIMIT_BYTES);
            }
            return bytes;
        } catch (IOException broken) {
            throw ApiException.badRequest("cannot read the request's body: " + broken.getMessage());
        }
    }
}
