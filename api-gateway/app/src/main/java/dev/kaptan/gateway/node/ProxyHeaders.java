package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.service.httpclient.Http1Response;
import dev.kaptan.service.proxy.HopByHopHeaders;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the headers that the proxy forwards. API server credentials never reach a backend, and a
 * backend changes nothing in a browser beyond its own path.
 */
final class ProxyHeaders {

    private static final Set<String> CREDENTIALS =
            Set.of("authorization", "sec-websocket-protocol");

    private static final String IMPERSONATION = "impersonate-";

    /** Browsers apply these to the whole origin or host, which the web UI shares. */
    private static final Set<String> ORIGIN_WIDE =
            Set.of(
                    "alt-svc",
                    "clear-site-data",
                    "nel",
                    "report-to",
                    "service-worker-allowed",
                    "strict-transport-security");

    private static final Pattern COOKIE_SCOPE = Pattern.compile("(?i);\\s*(path|domain)\\s*=[^;]*");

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

    /**
     * Returns the headers to send to the client.
     *
     * @param links has the path to which cookies are confined; if null, they are dropped
     */
    static List<Map.Entry<String, String>> ofResponse(
            Http1Response reply, @Nullable ProxyUrlRewriter links) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        for (var header : HopByHopHeaders.without(reply.headers())) {
            var name = header.getKey().toLowerCase(Locale.ROOT);
            if (name.equals("set-cookie")) {
                if (links != null) {
                    headers.add(
                            Map.entry(header.getKey(), confine(header.getValue(), links.prefix())));
                }
            } else if (!ORIGIN_WIDE.contains(name)) {
                headers.add(header);
            }
        }
        return headers;
    }

    private static String confine(String cookie, String path) {
        return COOKIE_SCOPE.matcher(cookie).replaceAll("") + "; Path=" + path.replace(";", "%3B");
    }

    private static String forwardedFor(Exchange exchange) {
        var before = exchange.headers("X-Forwarded-For");
        return String.join(
                ", ", Stream.concat(before.stream(), Stream.of(exchange.remoteAddress())).toList());
    }
}
