package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.httpclient.Http1Response;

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
    static StreamUpgrade of(Exchange exchange) {
        if (WebSocketProtocols.isUpgradeRequest(exchange)) {
            return webSocket(exchange);
        }
        if (ProxyExchange.upgrade(exchange).toUpperCase(Locale.ROOT).contains(SPDY)) {
            var offered = exchange.headers(SPDY_PROTOCOLS);
            return new StreamUpgrade(
                    SPDY,
                    offered.isEmpty()
                            ? Map.of()
                            : Map.of(SPDY_PROTOCOLS, String.join(", ", offered)),
                    List.of(SPDY_PROTOCOLS));
        }
        throw ApiException.badRequest("Upgrade request required");
    }

    private static StreamUpgrade webSocket(Exchange exchange) {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Sec-WebSocket-Version", "13");
        headers.put("Sec-WebSocket-Key", exchange.headers("Sec-WebSocket-Key").getFirst());
        var protocols = WebSocketProtocols.offered(exchange);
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
    void copyResponseHeaders(Http1Response node, Exchange client) {
        for (var name : responseHeaderNames) {
            var value = node.header(name);
            if (value != null) {
                client.setHeader(name, value);
            }
        }
        client.setHeader("Upgrade", protocol);
    }
}
