package dev.kaptan.state.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;

import java.util.List;
import java.util.Map;

/**
 * An HTTP request without its headers.
 *
 * @param method the method as sent, such as GET or HEAD
 * @param parameters the decoded query parameters
 */
public record EndpointRequest(String method, String path, Map<String, List<String>> parameters) {

    private static final int MAX_PARAMETERS = 32;

    /** Parses a request target. Throws {@link IllegalArgumentException} for invalid escapes. */
    static EndpointRequest of(String method, String target) {
        var decoder = new QueryStringDecoder(target, UTF_8, true, MAX_PARAMETERS);
        return new EndpointRequest(method, decoder.path(), decoder.parameters());
    }

    /** Returns the values of a query parameter, in order. */
    public List<String> parameterValues(String name) {
        return parameters.getOrDefault(name, List.of());
    }
}
