package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.NodeStream;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.ApiHandler;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.gateway.http.WebSocketProtocols;
import dev.kaptan.service.http.ClientDisconnectDetector;
import dev.kaptan.service.httpclient.Http1Response;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.SSLContext;

/**
 * Proxies the kubelet's streaming API: logs over HTTP, and all other streams over the protocol that
 * the client and node negotiate.
 */
public final class NodeStreamConnector implements ApiHandler.NodeStreamHandler {

    private final @Nullable SSLContext tls;
    private final LongRunningTracker longRunning;

    /** Creates a connector. {@code tls} is null if the gateway has no kubelet credentials. */
    public NodeStreamConnector(@Nullable SSLContext tls, LongRunningTracker longRunning) {
        this.tls = tls;
        this.longRunning = longRunning;
    }

    @Override
    public void connect(NodeStream stream, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (stream.upgrade()) {
            tunnel(stream, request, response);
        } else if (WebSocketProtocols.isUpgradeRequest(request)) {
            copyToWebSocket(stream, request, response);
        } else {
            copy(stream, request, response);
        }
    }

    private void copyToWebSocket(
            NodeStream stream, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var node = open(stream);
        try {
            var reply =
                    requireStatus(sendRequest(node, stream, Map.of("Connection", "close")), 200);
            var running = longRunning.begin(RequestContext.of(request).info());
            var ended = new AtomicBoolean();
            Runnable end =
                    () -> {
                        node.close();
                        if (!ended.getAndSet(true)) {
                            running.end();
                        }
                    };
            try {
                WebSocketLogStream.upgrade(reply.body(), request, response, end);
            } catch (IOException | RuntimeException e) {
                end.run();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void copy(NodeStream stream, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var running = longRunning.begin(RequestContext.of(request).info());
        try (var node = open(stream);
                var disconnectDetector = ClientDisconnectDetector.of(request, node::close)) {
            var reply =
                    requireStatus(sendRequest(node, stream, Map.of("Connection", "close")), 200);
            response.setContentType(
                    Objects.requireNonNullElse(reply.header("Content-Type"), "text/plain"));
            ResponseBodyCopier.copy(reply.body(), response);
        } finally {
            running.end();
        }
    }

    private void tunnel(NodeStream stream, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var upgrade = StreamUpgrade.of(request);
        var requested = withHangUp(stream, RequestContext.of(request).query());
        var node = open(requested);
        try {
            var in = RateLimitedInputStream.of(node.in(), RequestContext.of(request).query());
            upgrade.copyResponseHeaders(
                    requireStatus(sendRequest(node, requested, upgrade.headers()), 101), response);
            ClientTunnel.start(request, response, node, in, longRunning);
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
        all.put("Host", stream.host() + ":" + stream.port());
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
