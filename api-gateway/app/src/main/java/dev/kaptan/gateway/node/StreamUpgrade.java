package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.WebSocketProtocols;
import dev.kaptan.service.proxy.BackendResponse;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The protocol that a client of exec, attach or port-forward changes to: WebSocket, or SPDY/3.1 as
 * most tools built on client-go.
 *
 * @param protocol as the header {@code Upgrade} names it
 * @param asked headers of the handshake that the node has to see
 * @param agreed names of those that the client has to see of its answer
 */
record StreamUpgrade(String protocol, Map<String, String> asked, List<String> agreed) {

    private static final String SPDY = "SPDY/3.1";
    private static final String SPDY_PROTOCOLS = "X-Stream-Protocol-Version";

    StreamUpgrade {
        asked = Collections.unmodifiableMap(new LinkedHashMap<>(asked));
        agreed = List.copyOf(agreed);
    }

    /**
     * @throws ApiException if the client asks for none of them
     */
    static StreamUpgrade of(HttpServletRequest request) {
        if (WebSocketProtocols.upgradeAsked(request)) {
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

    /** Of the request to the node. */
    Map<String, String> headers() {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Connection", "Upgrade");
        headers.put("Upgrade", protocol);
        headers.putAll(asked);
        return headers;
    }

    /** Tells the client what the node has agreed to. */
    void answer(BackendResponse node, HttpServletResponse client) {
        for (var name : agreed) {
            var value = node.header(name);
            if (value != null) {
                client.setHeader(name, value);
            }
        }
        client.setHeader("Upgrade", protocol);
    }
}
