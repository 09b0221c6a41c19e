package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.service.proxy.HopByHopHeaders;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the request headers that the proxy forwards. API server credentials never reach a
 * backend.
 */
final class ProxyHeaders {

    private static final Set<String> CREDENTIALS =
            Set.of("authorization", "sec-websocket-protocol");

    private static final String IMPERSONATION = "impersonate-";

    private ProxyHeaders() {}

    /**
     * Returns the headers to send to the backend.
     *
     * @param upgrade the protocol that the client wants to upgrade to, or empty
     * @param prefix the part of the client's path that precedes the backend's path
     * @param path the path that the backend sees
     */
    static List<Map.Entry<String, String>> ofRequest(
            Exchange exchange, String upgrade, String prefix, String path) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        var ofConnection = HopByHopHeaders.of(exchange.headers("Connection").stream());
        for (var name : exchange.headerNames()) {
            var lower = name.toLowerCase(Locale.ROOT);
            if (!ofConnection.contains(lower)
                    && !CREDENTIALS.contains(lower)
                    && !lower.startsWith(IMPERSONATION)
                    && !lower.startsWith("x-forwarded-")) {
                exchange.headers(name).forEach(value -> headers.add(Map.entry(name, value)));
            }
        }
        if (exchange.headers("Host").isEmpty()) {
            headers.add(
                    Map.entry(
                            "Host",
                            Objects.requireNonNullElse(exchange.header("Host"), "localhost")));
        }
        if (upgrade.isEmpty()) {
            headers.add(Map.entry("Connection", "close"));
        } else {
            headers.add(Map.entry("Connection", "Upgrade"));
            headers.add(Map.entry("Upgrade", upgrade));
            var protocols = WebSocketProtocols.offered(exchange);
            if (!protocols.isEmpty()) {
                headers.add(Map.entry("Sec-WebSocket-Protocol", String.join(", ", protocols)));
            }
        }
        headers.add(Map.entry("X-Forwarded-For", forwardedFor(exchange)));
        headers.add(Map.entry("X-Forwarded-Uri", prefix + path));
        return headers;
    }

    private static String forwardedFor(Exchange exchange) {
        var before = exchange.headers("X-Forwarded-For");
        return String.join(
                ", ", Stream.concat(before.stream(), Stream.of(exchange.remoteAddress())).toList());
    }
}
