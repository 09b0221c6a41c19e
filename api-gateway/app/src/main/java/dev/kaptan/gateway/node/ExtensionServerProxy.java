package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.ApiHandler;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.plugin.authentication.User;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Proxies requests to extension API servers, which trust the user identity that this server sends.
 */
public final class ExtensionServerProxy implements ApiHandler.ExtensionProxyHandler {

    private final ExtensionTlsContextCache tls;
    private final ProxyExchange exchange;

    public ExtensionServerProxy(ExtensionTlsContextCache tls, LongRunningTracker longRunning) {
        this.tls = tls;
        this.exchange = new ProxyExchange(longRunning);
    }

    @Override
    public void forward(
            ExtensionServer server,
            User user,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        var upgrade = ProxyExchange.upgrade(request);
        var connection = open(server);
        try {
            var query = request.getQueryString();
            var path = request.getRequestURI();
            connection.send(
                    request.getMethod(),
                    query == null ? path : path + "?" + query,
                    headers(server, user, upgrade, request));
            exchange.relay(connection, upgrade, null, request, response);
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
            ExtensionServer server, User user, String upgrade, HttpServletRequest request) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        headers.add(Map.entry("Host", server.serverName()));
        ProxyHeaders.ofRequest(request, upgrade, "", request.getRequestURI()).stream()
                .filter(header -> !header.getKey().equalsIgnoreCase("Host"))
                .filter(header -> !RemoteUserHeaders.isIdentityHeader(header.getKey()))
                .forEach(headers::add);
        if (RequestBodyForwarder.isChunked(request)) {
            headers.add(Map.entry("Transfer-Encoding", "chunked"));
        }
        headers.addAll(RemoteUserHeaders.headers(user));
        return headers;
    }
}
