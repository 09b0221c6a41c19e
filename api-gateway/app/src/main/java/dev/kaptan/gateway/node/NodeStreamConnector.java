package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.NodeStream;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.api.engine.server.exchange.WebSocketWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.service.httpclient.Http1Response;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import javax.net.ssl.SSLContext;

/**
 * Proxies the kubelet's streaming API: logs over HTTP, and all other streams over the protocol that
 * the client and node negotiate.
 */
public final class NodeStreamConnector {

    private static final int MESSAGE_BYTES = 16 * 1024;
    private static final String BASE64 = "base64.binary.k8s.io";

    /** Upstream's subprotocols for logs. Clients that offer none get binary messages. */
    private static final List<String> LOG_PROTOCOLS = List.of("binary.k8s.io", BASE64);

    private final LocalEndpoints local;
    private final @Nullable SSLContext tls;
    private final LongRunningTracker longRunning;

    /** Creates a connector. {@code tls} is null if the gateway has no kubelet credentials. */
    public NodeStreamConnector(
            LocalEndpoints local, @Nullable SSLContext tls, LongRunningTracker longRunning) {
        this.local = local;
        this.tls = tls;
        this.longRunning = longRunning;
    }

    public void connect(NodeStream stream, Exchange exchange) throws IOException {
        if (stream.upgrade()) {
            tunnel(stream, exchange);
        } else if (WebSocketProtocols.isUpgradeRequest(exchange)) {
            copyToWebSocket(stream, exchange);
        } else {
            copy(stream, exchange);
        }
    }

    private void copyToWebSocket(NodeStream stream, Exchange exchange) throws IOException {
        var node = open(stream);
        try {
            var reply =
                    requireStatus(sendRequest(node, stream, Map.of("Connection", "close")), 200);
            var running = longRunning.begin(exchange.context().info());
            var protocol =
                    WebSocketProtocols.offered(exchange).stream()
                            .filter(LOG_PROTOCOLS::contains)
                            .findFirst()
                            .orElse(null);
            exchange.upgradeToWebSocket(
                    protocol,
                    client -> sendLog(reply.body(), BASE64.equals(protocol), client),
                    () -> {
                        node.close();
                        running.end();
                    });
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /** Sends a log as binary or base64 text messages, which may split lines anywhere. */
    private static void sendLog(InputStream log, boolean base64, WebSocketWriter.Messages client)
            throws IOException {
        var buffer = new byte[MESSAGE_BYTES];
        for (int read = log.read(buffer); read >= 0; read = log.read(buffer)) {
            var part = ByteBuffer.wrap(buffer, 0, read);
            client.send(base64 ? Base64.getEncoder().encode(part) : part, base64);
        }
    }

    private void copy(NodeStream stream, Exchange exchange) throws IOException {
        var running = longRunning.begin(exchange.context().info());
        try (var node = open(stream);
                var disconnectDetector = exchange.onDisconnect(node::close)) {
            var reply =
                    requireStatus(sendRequest(node, stream, Map.of("Connection", "close")), 200);
            exchange.setContentType(
                    Objects.requireNonNullElse(reply.header("Content-Type"), "text/plain"));
            ResponseBodyCopier.copy(reply.body(), exchange);
        } finally {
            running.end();
        }
    }

    private void tunnel(NodeStream stream, Exchange exchange) throws IOException {
        var upgrade = StreamUpgrade.of(exchange);
        var requested = withHangUp(stream, exchange.context().query());
        var node = open(requested);
        try {
            var in = RateLimitedInputStream.of(node.in(), exchange.context().query());
            upgrade.copyResponseHeaders(
                    requireStatus(sendRequest(node, requested, upgrade.headers()), 101), exchange);
            ClientTunnel.start(exchange, node, in, longRunning);
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /**
     * Forwards Kaptan's {@code hangUp=true} query parameter, which makes the kubelet terminate an
     * exec command when its client disconnects.
     */
    private static NodeStream withHangUp(NodeStream stream, QueryParameters query) {
        return query.flag("hangUp") && stream.pathAndQuery().startsWith("/exec/")
                ? new NodeStream(
                        stream.host(),
                        stream.port(),
                        stream.nodeName(),
                        stream.pathAndQuery() + "&hangUp=1",
                        stream.upgrade())
                : stream;
    }

    private BackendConnection open(NodeStream stream) {
        var direct = local.connect(stream.nodeName());
        if (direct != null) {
            return BackendConnection.of(direct);
        }
        if (tls == null) {
            throw ApiException.notImplemented(
                    "this server has no credentials for node agents: set kaptan.gateway.kubelet.*");
        }
        try {
            return BackendConnection.open(tls, stream.host(), stream.port(), stream.nodeName());
        } catch (IOException e) {
            throw unreachable(stream, e);
        }
    }

    private static Http1Response sendRequest(
            BackendConnection node, NodeStream stream, Map<String, String> headers) {
        try {
            return node.get(stream.pathAndQuery(), withHost(stream, headers));
        } catch (IOException e) {
            throw unreachable(stream, e);
        }
    }

    private static Map<String, String> withHost(NodeStream stream, Map<String, String> headers) {
        var all = new LinkedHashMap<String, String>();
        all.put("Host", IpAddress.withPort(stream.host(), stream.port()));
        all.putAll(headers);
        return all;
    }

    /** Returns an error that shows the dial failure to the user, as in upstream. */
    private static ApiException unreachable(NodeStream stream, IOException cause) {
        var text =
                "Get \"https://%s:%d%s\": %s"
                        .formatted(
                                stream.host(),
                                stream.port(),
                                stream.pathAndQuery(),
                                cause.getMessage());
        return ApiException.internalError(new IOException(text, cause));
    }

    private static Http1Response requireStatus(Http1Response response, int expected)
            throws IOException {
        if (response.code() == expected) {
            return response;
        }
        throw KubeletErrorMapper.of(response);
    }
}
