package dev.kaptan.testcluster.http;

import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.api.engine.endpoints.loopback.ApiCall;
import dev.kaptan.api.engine.endpoints.loopback.WatchEventWriter;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.testcluster.gateway.ResponseLostException;
import dev.kaptan.testcluster.node.SimulatedKubeletApi;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/** Passes one HTTP request to a cluster's gateway, and writes the response. */
record HttpExchange(Request request, Response response, Callback callback) {

    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

    /**
     * Continues on a thread of the cluster, because requests block.
     *
     * @param guard null on a TLS port, whose router authenticates clients by their certificates
     */
    void dispatch(RequestRouter router, @Nullable LoopbackGuard guard) {
        try {
            var path = guard == null ? request.getHttpURI().getDecodedPath() : guard.admit(request);
            var destination = router.route(path, clientCertificate());
            destination
                    .threads()
                    .execute(() -> {
                        switch (destination) {
                            case RequestRouter.Route route -> run(route);
                            case RequestRouter.Remote remote -> relay(remote);
                        }
                    });
        } catch (ApiException rejection) {
            fail(rejection);
        } catch (RejectedExecutionException clusterClosed) {
            abort();
        }
    }

    private @Nullable X509Certificate clientCertificate() {
        return request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE)
                                instanceof EndPoint.SslSessionData tls
                        && tls.peerCertificates() != null
                ? tls.peerCertificates()[0]
                : null;
    }

    private void relay(RequestRouter.Remote remote) {
        try {
            new RequestRelay(request, remote).run();
            abort();
        } catch (ApiException rejection) {
            fail(rejection);
        } catch (IOException | RuntimeException closedByPeer) {
            abort();
        }
    }

    private void run(RequestRouter.Route route) {
        try {
            switch (route.gateway().serve(route.caller(), call(route.path()))) {
                case ApiResponse.Document document -> send(document);
                case ApiResponse.Watch watch -> send(watch, route);
                case ApiResponse.NodeStream stream -> send(stream, route);
                case ApiResponse other -> throw new IllegalStateException("unexpected " + other);
            }
        } catch (ApiException rejection) {
            fail(rejection);
        } catch (ResponseLostException | IOException | InterruptedException e) {
            abort();
        } catch (RuntimeException | Error failure) {
            LOG.warn("{} {} failed", request.getMethod(), route.path(), failure);
            fail(ApiException.internalError(failure));
        }
    }

    private ApiCall call(String path) {
        var body = ApiCall.readBody(Content.Source.asInputStream(request));
        return new ApiCall(
                request.getMethod(),
                path,
                ApiCall.parseQuery(request.getHttpURI().getQuery()),
                request.getHeaders()::getValuesList,
                () -> body);
    }

    private void send(ApiResponse.Document document) throws IOException {
        var bytes = new ByteArrayOutputStream((int) document.content().length());
        document.content().writeTo(bytes);
        document.headers().forEach(response.getHeaders()::put);
        document.warningHeaders().forEach(value -> response.getHeaders().add("Warning", value));
        send(document.code(), document.contentType(), bytes.toByteArray());
    }

    private void send(int code, String contentType, byte[] body) {
        response.setStatus(code);
        response.getHeaders().put("Content-Type", contentType);
        response.write(true, ByteBuffer.wrap(body), callback);
    }

    private void send(ApiResponse.Watch watch, RequestRouter.Route route)
            throws IOException, InterruptedException {
        if (isWebSocket()) {
            upgrade(
                    List.of(),
                    route,
                    (protocol, socket) -> watch.frames().copyTo(socket.watchSink(watch.text())));
            return;
        }
        stream(
                watch.contentType(),
                out ->
                        watch.frames()
                                .copyTo(
                                        new WatchEventWriter(
                                                new BufferedOutputStream(out), watch.text())));
    }

    private void send(ApiResponse.NodeStream stream, RequestRouter.Route route)
            throws IOException, InterruptedException {
        if (SimulatedKubeletApi.isLog(stream)) {
            stream("text/plain", route.kubelets().log(stream)::writeTo);
        } else if (isWebSocket()) {
            var result = route.kubelets().exec(stream);
            upgrade(
                    List.of(ChannelProtocol.names()),
                    route,
                    (name, socket) -> {
                        var protocol = ChannelProtocol.of(name);
                        new ExecChannels(protocol, frame -> socket.send(frame, protocol.isText()))
                                .sendResult(result);
                    });
        } else {
            throw SimulatedKubeletApi.unsupported(
                    "only exec over WebSocket is supported, and it needs a script");
        }
    }

    @FunctionalInterface
    private interface StreamWriter {
        void writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    /**
     * Writes an endless response. The connection is not reused, so it becomes readable only when
     * the client closes it.
     */
    private void stream(String contentType, StreamWriter writer)
            throws IOException, InterruptedException {
        response.getHeaders().put("Content-Type", contentType).put("Connection", "close");
        var thread = Thread.currentThread();
        request.getConnectionMetaData()
                .getConnection()
                .getEndPoint()
                .tryFillInterested(Callback.from(thread::interrupt));
        try (var out = Content.Sink.asOutputStream(response)) {
            out.flush();
            writer.writeTo(out);
        }
        abort();
    }

    private boolean isWebSocket() {
        return "websocket".equalsIgnoreCase(request.getHeaders().get("Upgrade"));
    }

    /**
     * @param protocols the subprotocols to accept, or empty for any
     */
    private void upgrade(
            List<String> protocols, RequestRouter.Route route, WebSocketStream.Writer writer) {
        boolean upgraded =
                WebSocketStream.container(
                                request.getConnectionMetaData().getConnector().getServer())
                        .upgrade(
                                (offer, accept, done) -> {
                                    offer.getSubProtocols().stream()
                                            .filter(each ->
                                                    protocols.isEmpty() || protocols.contains(each))
                                            .findFirst()
                                            .ifPresent(accept::setAcceptedSubProtocol);
                                    accept.setExtensions(List.of());
                                    return new WebSocketStream(writer, route.threads());
                                },
                                request,
                                response,
                                callback);
        if (!upgraded) {
            throw ApiException.badRequest("the request is not a valid WebSocket handshake");
        }
    }

    private void fail(ApiException rejection) {
        if (response.isCommitted()) {
            abort();
            return;
        }
        rejection
                .warnings()
                .forEach(text ->
                        response.getHeaders().add("Warning", ApiResponse.warningHeader(text)));
        var details = rejection.status().details();
        if (details != null && details.retryAfterSeconds() > 0) {
            response.getHeaders().put("Retry-After", details.retryAfterSeconds());
        }
        send(rejection.code(), "application/json", Json.bytes(rejection.status().toJson()));
    }

    private void abort() {
        request.getConnectionMetaData().getConnection().getEndPoint().close();
        callback.failed(new EofException("the cluster closed the connection"));
    }
}
