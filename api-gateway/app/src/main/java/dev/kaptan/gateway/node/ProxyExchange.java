package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.service.http.ClientDisconnectDetector;
import dev.kaptan.service.proxy.BackendResponse;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Locale;

/**
 * Carries the body of a request to another server, which has its head already, and the answer back;
 * or whatever both say to each other once they speak another protocol.
 */
record ProxyExchange(LongRunningTracker longRunning) {

    /** The protocol that the client wants to speak, or empty. */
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
     * @param links rewrites the answer's Location and the links of a page; null where they stay
     */
    void carry(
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
                var departure = ClientDisconnectDetector.of(request, node::close)) {
            BackendResponse answer;
            try {
                answer = node.answer(request.getMethod(), true);
            } catch (IOException e) {
                throw ApiException.serviceUnavailable(
                        "error trying to reach service: " + e.getMessage());
            }
            write(answer, links, response);
        } finally {
            running.end();
        }
    }

    private static void write(
            BackendResponse answer, @Nullable ProxyUrlRewriter links, HttpServletResponse response)
            throws IOException {
        response.setStatus(answer.code());
        boolean page = links != null && ProxiedHtmlResponse.isOne(answer);
        for (var header : answer.passedOn()) {
            String name = header.getKey();
            if (links != null && name.equalsIgnoreCase("Location")) {
                response.addHeader(name, links.rewrite(header.getValue()));
            } else if (!page || ProxiedHtmlResponse.keeps(name)) {
                response.addHeader(name, header.getValue());
            }
        }
        if (links != null && page) {
            ProxiedHtmlResponse.copy(answer, links, response);
        } else {
            ResponseBodyCopier.copy(answer.body(), response);
        }
    }

    private void tunnel(
            BackendConnection node,
            @Nullable ProxyUrlRewriter links,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        var answer = node.answer(request.getMethod(), false);
        if (answer.code() != BackendResponse.SWITCHING) {
            try (node) {
                write(answer, links, response);
            }
            return;
        }
        answer.passedOn().forEach(header -> response.setHeader(header.getKey(), header.getValue()));
        response.setHeader("Upgrade", answer.header("Upgrade"));
        ClientTunnel.start(request, response, node, node.in(), longRunning);
    }
}
