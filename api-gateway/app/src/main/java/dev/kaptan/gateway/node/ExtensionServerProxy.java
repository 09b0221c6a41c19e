package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Proxies requests to extension API servers, which trust the user identity that this server sends.
 */
public final class ExtensionServerProxy {

    private final ExtensionTlsContextCache tls;
    private final ProxyExchange proxy;

    public ExtensionServerProxy(ExtensionTlsContextCache tls, LongRunningTracker longRunning) {
        this.tls = tls;
        this.proxy = new ProxyExchange(longRunning);
    }

    public void forward(ExtensionServer server, Exchange exchange) throws IOException {
        var upgrade = ProxyExchange.upgrade(exchange);
        var connection = open(server);
        try {
            var query = exchange.rawQuery();
            var path = exchange.rawPath();
            connection.send(
                    exchange.method(),
                    query == null ? path : path + "?" + query,
                    headers(server, upgrade, exchange));
            proxy.relay(connection, upgrade, null, exchange);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private BackendConnection open(ExtensionServer server) {
        try {
            return BackendConnection.open(tls.of(server), server.host(), server.port(), null);
        } catch (IOException | IllegalArgumentException e) {
            throw ApiException.serviceUnavailable(
                    "error trying to reach service: " + ExtensionServerClient.reason(server, e));
        }
    }

    /**
     * Returns the client's headers, with the authenticated user's identity replacing any identity
     * headers.
     */
    private static List<Map.Entry<String, String>> headers(
            ExtensionServer server, String upgrade, Exchange exchange) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        headers.add(Map.entry("Host", server.serverName()));
        ProxyHeaders.ofRequest(exchange, upgrade, "", exchange.rawPath()).stream()
                .filter(header -> !header.getKey().equalsIgnoreCase("Host"))
                .filter(header -> !RemoteUserHeaders.isIdentityHeader(header.getKey()))
                .forEach(headers::add);
        if (RequestBodyForwarder.isChunked(exchange)) {
            headers.add(Map.entry("Transfer-Encoding", "chunked"));
        }
        headers.addAll(RemoteUserHeaders.headers(exchange.user()));
        return headers;
    }
}
