package dev.kaptan.api.engine.server.exchange;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses the subprotocols that a WebSocket client offers. Browsers cannot set headers, so one entry
 * may carry the bearer token instead of a real protocol.
 */
public final class WebSocketProtocols {

    private static final String BEARER = "base64url.bearer.authorization.k8s.io.";
    private static final String ACCEPT = "base64url.accept.kaptan.dev.";
    private static final String HEADER = "Sec-WebSocket-Protocol";

    private WebSocketProtocols() {}

    public static boolean isUpgradeRequest(Exchange exchange) {
        return exchange.header("Sec-WebSocket-Key") != null
                && "websocket".equalsIgnoreCase(exchange.header("Upgrade"));
    }

    /** Returns the offered subprotocols, excluding the one that carries a token. */
    public static List<String> offered(Exchange exchange) {
        return all(exchange).filter(protocol -> !protocol.startsWith(BEARER)).toList();
    }

    /** Returns the token from a subprotocol, or empty if there is none or it is not base64. */
    public static Optional<String> bearerToken(Exchange exchange) {
        return value(BEARER, exchange);
    }

    /** Returns what the web UI sends in place of an {@code Accept} header, to watch Tables. */
    public static Optional<String> accept(Exchange exchange) {
        return value(ACCEPT, exchange);
    }

    private static Optional<String> value(String prefix, Exchange exchange) {
        return all(exchange)
                .filter(protocol -> protocol.startsWith(prefix))
                .findFirst()
                .flatMap(protocol -> decoded(protocol.substring(prefix.length())));
    }

    private static Optional<String> decoded(String base64) {
        try {
            var bytes = Base64.getUrlDecoder().decode(base64);
            return Optional.of(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Stream<String> all(Exchange exchange) {
        return exchange.headers(HEADER).stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .map(String::strip)
                .filter(protocol -> !protocol.isEmpty());
    }
}
