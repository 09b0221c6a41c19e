package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.service.http.ClientDisconnectDetector;
import dev.kaptan.service.httpclient.Http1Response;
import dev.kaptan.service.proxy.HopByHopHeaders;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Locale;

/**
 * Relays the request body and the response, once the request headers have been sent to a backend.
 * After a protocol upgrade, it tunnels both directions.
 */
record ProxyExchange(LongRunningTracker longRunning) {

    /** Returns the protocol that the client wants to upgrade to, or an empty string. */
    static String upgrade(HttpServletRequest request) {
        var connection = request.getHeader("Connection");
        var upgrade = request.getHeader("Upgrade");
        return connection != null
                        && upgrade != null
                        && connection.toLowerCase(Locale.ROOT).contains("upgrade")
                ? upgrade
                : "";
    }

    /**
     * Relays the exchange, or tunnels it if {@code upgrade} names a protocol.
     *
     * @param links rewrites the Location header and HTML links; null to leave them unchanged
     */
    void relay(
            BackendConnection node,
            String upgrade,
            @Nullable ProxyUrlRewriter links,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        if (upgrade.isEmpty()) {
            exchange(node, links, request, response);
        } else {
            tunnel(node, links, request, response);
        }
    }

    private void exchange(
            BackendConnection node,
            @Nullable ProxyUrlRewriter links,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        var running = longRunning.begin(RequestContext.of(request).info());
        try (var body = RequestBodyForwarder.start(request, node);
                var disconnectDetector = ClientDisconnectDetector.of(request, node::close)) {
            Http1Response reply;
            try {
                reply = node.readResponse(request.getMethod(), true);
            } catch (IOException e) {
                throw ApiException.serviceUnavailable(
                        "error trying to reach service: " + e.getMessage());
            }
            write(reply, links, response);
        } finally {
            running.end();
        }
    }

    private static void write(
            Http1Response reply, @Nullable ProxyUrlRewriter links, HttpServletResponse response)
            throws IOException {
        response.setStatus(reply.code());
        boolean page = links != null && ProxiedHtmlWriter.isRewritable(reply);
        for (var header : HopByHopHeaders.without(reply.headers())) {
            String name = header.getKey();
            if (links != null && name.equalsIgnoreCase("Location")) {
                response.addHeader(name, links.rewrite(header.getValue()));
            } else if (!page || ProxiedHtmlWriter.keepsHeader(name)) {
                response.addHeader(name, header.getValue());
            }
        }
        if (links != null && page) {
            ProxiedHtmlWriter.copy(reply, links, response);
        } else {
            ResponseBodyCopier.copy(reply.body(), response);
        }
    }

    private void tunnel(
            BackendConnection node,
            @Nullable ProxyUrlRewriter links,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        var reply = node.readResponse(request.getMethod(), false);
        if (reply.code() != Http1Response.SWITCHING_PROTOCOLS) {
            try (node) {
                write(reply, links, response);
            }
            return;
        }
        HopByHopHeaders.without(reply.headers())
                .forEach(header -> response.setHeader(header.getKey(), header.getValue()));
        response.setHeader("Upgrade", reply.header("Upgrade"));
        ClientTunnel.start(request, response, node, node.in(), longRunning);
    }
}
