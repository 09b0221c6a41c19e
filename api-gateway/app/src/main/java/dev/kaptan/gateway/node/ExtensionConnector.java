package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.request.ApiResponse.Extension;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.ApiHandler;
import dev.kaptan.gateway.http.LongRunning;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Passes requests on to extension servers, which trust this server's word on who the user is. */
public final class ExtensionConnector implements ApiHandler.Extensions {

    private final ExtensionTls tls;
    private final ProxyExchange exchange;

    public ExtensionConnector(ExtensionTls tls, LongRunning longRunning) {
        this.tls = tls;
        this.exchange = new ProxyExchange(longRunning);
    }

    @Override
    public void pass(
            Extension server, User user, HttpServletRequest request, HttpServletResponse response)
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
            exchange.carry(connection, upgrade, null, request, response);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private NodeConnection open(Extension server) {
        try {
            return NodeConnection.open(tls.of(server), server.host(), server.port(), null);
        } catch (IOException | IllegalArgumentException e) {
            throw ApiException.serviceUnavailable(
                    "error trying to reach service: " + ExtensionClient.reason(server, e));
        }
    }

    /** The client's, with the user's in place of those that only this server may send. */
    private static List<Map.Entry<String, String>> headers(
            Extension server, User user, String upgrade, HttpServletRequest request) {
        var headers = new ArrayList<Map.Entry<String, String>>();
        headers.add(Map.entry("Host", server.serverName()));
        ProxyHeaders.ofRequest(request, upgrade, "", request.getRequestURI()).stream()
                .filter(header -> !header.getKey().equalsIgnoreCase("Host"))
                .filter(header -> !RemoteUser.isOne(header.getKey()))
                .forEach(headers::add);
        if (ProxiedBody.isChunked(request)) {
            headers.add(Map.entry("Transfer-Encoding", "chunked"));
        }
        headers.addAll(RemoteUser.headers(user));
        return headers;
    }
}
