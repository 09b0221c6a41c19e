package dev.kaptan.gateway.node;

import dev.kaptan.gateway.http.WebSocketProtocols;
import dev.kaptan.service.proxy.HopByHopHeaders;

import jakarta.servlet.http.HttpServletRequest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
            HttpServletRequest request, String upgrade, String prefix, String path) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        var ofConnection =
                HopByHopHeaders.of(Collections.list(request.getHeaders("Connection")).stream());
        for (var name : Collections.list(request.getHeaderNames())) {
            var lower = name.toLowerCase(Locale.ROOT);
            if (!ofConnection.contains(lower)
                    && !CREDENTIALS.contains(lower)
                    && !lower.startsWith(IMPERSONATION)
                    && !lower.startsWith("x-forwarded-")) {
                Collections.list(request.getHeaders(name))
                        .forEach(value -> headers.add(Map.entry(name, value)));
            }
        }
        if (request.getHeader("Host") == null) {
            headers.add(Map.entry("Host", request.getServerName()));
        }
        if (upgrade.isEmpty()) {
            headers.add(Map.entry("Connection", "close"));
        } else {
            headers.add(Map.entry("Connection", "Upgrade"));
            headers.add(Map.entry("Upgrade", upgrade));
            var protocols = WebSocketProtocols.offered(request);
            if (!protocols.isEmpty()) {
                headers.add(Map.entry("Sec-WebSocket-Protocol", String.join(", ", protocols)));
            }
        }
        headers.add(Map.entry("X-Forwarded-For", forwardedFor(request)));
        headers.add(Map.entry("X-Forwarded-Uri", prefix + path));
        return headers;
    }

    private static String forwardedFor(HttpServletRequest request) {
        var before = Collections.list(request.getHeaders("X-Forwarded-For"));
        return String.join(
                ", ", Stream.concat(before.stream(), Stream.of(request.getRemoteAddr())).toList());
    }
}
