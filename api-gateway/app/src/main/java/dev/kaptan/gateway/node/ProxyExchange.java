package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.httpclient.Http1Response;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;

/**
 * Relays the request body and the response, once the request headers have been sent to a backend.
 * After a protocol upgrade, it tunnels both directions.
 */
record ProxyExchange(LongRunningTracker longRunning) {

    /** Returns the protocol that the client wants to upgrade to, or an empty string. */
    static String upgrade(Exchange exchange) {
        var connection = exchange.header("Connection");
        var upgrade = exchange.header("Upgrade");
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
            Exchange exchange)
            throws IOException {
        if (upgrade.isEmpty()) {
            exchange(node, links, exchange);
        } else {
            tunnel(node, links, exchange);
        }
    }

    private void exchange(
            BackendConnection node, @Nullable ProxyUrlRewriter links, Exchange exchange)
            throws IOException {
        var running = longRunning.begin(exchange.context().info());
        try (var body = RequestBodyForwarder.start(exchange, node);
                var disconnectDetector = exchange.onDisconnect(node::close)) {
            Http1Response reply;
            try {
                reply = node.readResponse(exchange.method(), true);
            } catch (IOException e) {
                throw ApiException.serviceUnavailable(
                        "error trying to reach service: " + e.getMessage());
            }
            write(reply, links, exchange);
        } finally {
            running.end();
        }
    }

    private static void write(
            Http1Response reply, @Nullable ProxyUrlRewriter links, Exchange exchange)
            throws IOException {
        exchange.setStatus(reply.code());
        boolean page = links != null && ProxiedHtmlWriter.isRewritable(reply);
        for (var header : ProxyHeaders.ofResponse(reply, links)) {
            String name = header.getKey();
            if (links != null && name.equalsIgnoreCase("Location")) {
                exchange.addHeader(name, links.rewrite(header.getValue()));
            } else if (!page || ProxiedHtmlWriter.keepsHeader(name)) {
                exchange.addHeader(name, header.getValue());
            }
        }
        if (links != null && page) {
            ProxiedHtmlWriter.copy(reply, links, exchange);
        } else {
            ResponseBodyCopier.copy(reply.body(), exchange);
        }
    }

    private void tunnel(BackendConnection node, @Nullable ProxyUrlRewriter links, Exchange exchange)
            throws IOException {
        var reply = node.readResponse(exchange.method(), false);
        if (reply.code() != Http1Response.SWITCHING_PROTOCOLS) {
            try (node) {
                write(reply, links, exchange);
            }
            return;
        }
        ProxyHeaders.ofResponse(reply, links)
                .forEach(header -> exchange.setHeader(header.getKey(), header.getValue()));
        exchange.setHeader(
                "Upgrade", Objects.requireNonNullElse(reply.header("Upgrade"), upgrade(exchange)));
        ClientTunnel.start(exchange, node, node.in(), longRunning);
    }
}
