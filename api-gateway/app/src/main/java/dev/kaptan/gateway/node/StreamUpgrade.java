package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.WebSocketProtocols;
import dev.kaptan.service.httpclient.Http1Response;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The protocol upgrade of an exec, attach or port-forward request: WebSocket, or SPDY/3.1 as used
 * by most client-go tools.
 *
 * @param protocol the value of the {@code Upgrade} header
 * @param requestHeaders the handshake headers to forward to the node
 * @param responseHeaderNames the names of the node's response headers to forward to the client
 */
record StreamUpgrade(
        String protocol, Map<String, String> requestHeaders, List<String> responseHeaderNames) {

    private static final String SPDY = "SPDY/3.1";
    private static final String SPDY_PROTOCOLS = "X-Stream-Protocol-Version";

    StreamUpgrade {
        requestHeaders = Collections.unmodifiableMap(new LinkedHashMap<>(requestHeaders));
        responseHeaderNames = List.copyOf(responseHeaderNames);
    }

    /**
     * Returns the upgrade that the client requests.
     *
     * @throws ApiException if it requests neither WebSocket nor SPDY
     */
    static StreamUpgrade of(HttpServletRequest request) {
        if (WebSocketProtocols.isUpgradeRequest(request)) {
            return webSocket(request);
        }
        if (ProxyExchange.upgrade(request).toUpperCase(Locale.ROOT).contains(SPDY)) {
            var offered = Collections.list(request.getHeaders(SPDY_PROTOCOLS));
            return new StreamUpgrade(
                    SPDY,
                    offered.isEmpty()
                            ? Map.of()
                            : Map.of(SPDY_PROTOCOLS, String.join(", ", offered)),
                    List.of(SPDY_PROTOCOLS));
        }
        throw ApiException.badRequest("Upgrade request required");
    }

    private static StreamUpgrade webSocket(HttpServletRequest request) {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Sec-WebSocket-Version", "13");
        headers.put("Sec-WebSocket-Key", request.getHeader("Sec-WebSocket-Key"));
        var protocols = WebSocketProtocols.offered(request);
        if (!protocols.isEmpty()) {
            headers.put("Sec-WebSocket-Protocol", String.join(", ", protocols));
        }
        return new StreamUpgrade(
                "websocket", headers, List.of("Sec-WebSocket-Accept", "Sec-WebSocket-Protocol"));
    }

    /** Returns the headers of the request to the node. */
    Map<String, String> headers() {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Connection", "Upgrade");
        headers.put("Upgrade", protocol);
        headers.putAll(requestHeaders);
        return headers;
    }

    /** Copies the node's negotiated headers to the client's response. */
    void copyResponseHeaders(Http1Response node, HttpServletResponse client) {
        for (var name : responseHeaderNames) {
            var value = node.header(name);
            if (value != null) {
                client.setHeader(name, value);
            }
        }
        client.setHeader("Upgrade", protocol);
    }
}
