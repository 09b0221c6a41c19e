package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Proxy;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import javax.net.ssl.SSLContext;

/** Proxies requests to Pods, Services and nodes, like upstream's UpgradeAwareHandler. */
public final class ProxyRequestForwarder {

    /** Clients would repeat a redirected request with any other method as a GET. */
    private static final Set<String> REDIRECTED = Set.of("GET", "HEAD");

    private final LocalEndpoints local;
    private final @Nullable SSLContext nodes;
    private final SSLContext others;
    private final ProxyExchange proxy;

    /**
     * Creates a forwarder.
     *
     * @param nodes the TLS context for kubelets; null if the gateway has no kubelet credentials
     * @param others the TLS context for all other servers, whose identity is not verified
     */
    public ProxyRequestForwarder(
            LocalEndpoints local,
            @Nullable SSLContext nodes,
            SSLContext others,
            LongRunningTracker longRunning) {
        this.local = local;
        this.nodes = nodes;
        this.others = others;
        this.proxy = new ProxyExchange(longRunning);
    }

    public void forward(Proxy target, Exchange exchange) throws IOException {
        var upgrade = ProxyExchange.upgrade(exchange);
        if (target.path().isEmpty()
                && upgrade.isEmpty()
                && REDIRECTED.contains(exchange.method())) {
            redirectToRoot(exchange);
            return;
        }
        if (upgrade.isEmpty() && forwardInProcess(target, exchange)) {
            return;
        }
        var node = open(target);
        try {
            var links =
                    new ProxyUrlRewriter(
                            target.prefix(),
                            Set.of(
                                    IpAddress.withPort(target.host(), target.port()),
                                    target.host(),
                                    Objects.requireNonNullElse(exchange.header("Host"), "-")));
            send(node, target, upgrade, links, exchange);
            proxy.relay(node, upgrade, links, exchange);
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /**
     * Redirects to the path with a trailing slash, which relative links need
     * (kubernetes/kubernetes#4958).
     */
    private static void redirectToRoot(Exchange exchange) {
        var query = exchange.rawQuery();
        exchange.setStatus(HttpURLConnection.HTTP_MOVED_PERM);
        exchange.setHeader(
                "Location", exchange.rawPath() + "/" + (query == null ? "" : "?" + query));
    }

    private boolean forwardInProcess(Proxy target, Exchange exchange) throws IOException {
        var query = exchange.rawQuery();
        var result =
                target.nodeName() == null
                        ? null
                        : local.callNode(
                                target.nodeName(),
                                exchange.method(),
                                target.path() + (query == null ? "" : "?" + query));
        if (result == null) {
            return false;
        }
        exchange.setStatus(result.code());
        exchange.setContentType(result.contentType());
        exchange.out().write(result.body());
        return true;
    }

    private BackendConnection open(Proxy target) {
        boolean agent = target.nodeName() != null;
        if (agent && nodes == null) {
            throw ApiException.notImplemented(
                    "this server has no credentials for node agents: set kaptan.gateway.kubelet.*");
        }
        try {
            return BackendConnection.open(
                    agent ? nodes : target.tls() ? others : null,
                    target.host(),
                    target.port(),
                    target.nodeName());
        } catch (IOException e) {
            throw unreachable(target, e);
        }
    }

    private static ApiException unreachable(Proxy target, IOException cause) {
        return ApiException.serviceUnavailable(
                "error trying to reach service: dial tcp %s:%d: %s"
                        .formatted(target.host(), target.port(), cause.getMessage()));
    }

    private static void send(
            BackendConnection node,
            Proxy target,
            String upgrade,
            ProxyUrlRewriter links,
            Exchange exchange)
            throws IOException {
        var path = target.path().isEmpty() ? "/" : target.path();
        var headers =
                new ArrayList<>(ProxyHeaders.ofRequest(exchange, upgrade, links.prefix(), path));
        if (RequestBodyForwarder.isChunked(exchange)) {
            headers.add(Map.entry("Transfer-Encoding", "chunked"));
        }
        var query = exchange.rawQuery();
        node.send(exchange.method(), query == null ? path : path + "?" + query, headers);
    }
}
