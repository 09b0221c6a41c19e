package dev.kaptan.network.http;

import dev.kaptan.service.proxy.BackendResponse;
import dev.kaptan.service.proxy.TunnelConnection;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A request that turns its connection into one of another protocol, a WebSocket as a rule. It has a
 * connection of its own to the Pod, and blocks a virtual thread until the Pod has answered.
 */
final class UpgradeExchange implements TunnelConnection.Backend {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeExchange.class);

    private static final int CONNECT_MS = 5_000;
    private static final int ANSWER_MS = 60_000;

    private final BackendEndpoint server;
    private final RoutingDecision.Forward way;
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final Socket socket = new Socket();
    private InputStream in = InputStream.nullInputStream();

    UpgradeExchange(
            BackendEndpoint server,
            RoutingDecision.Forward way,
            Request request,
            Response response,
            Callback callback) {
        this.server = server;
        this.way = way;
        this.request = request;
        this.response = response;
        this.callback = callback;
    }

    void run() {
        try {
            if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_1_1) {
                throw new IOException("only connections of HTTP/1.1 can be upgraded");
            }
            socket.connect(new InetSocketAddress(server.address(), server.port()), CONNECT_MS);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout(ANSWER_MS);
            in = new BufferedInputStream(socket.getInputStream());
            send();
            answer(BackendResponse.read(request.getMethod(), in));
        } catch (IOException e) {
            end();
            if (!response.isCommitted()) {
                response.reset();
            }
            Response.writeError(
                    request,
                    response,
                    callback,
                    HttpStatus.BAD_GATEWAY_502,
                    "the connection cannot be upgraded: " + e.getMessage());
        }
    }

    private void send() throws IOException {
        var headers = HttpFields.build();
        ProxiedHeaders.ofRequest(request, headers, way);
        headers.put(HttpHeader.CONNECTION, "Upgrade");
        headers.put(HttpHeader.UPGRADE, ProxiedHeaders.upgrade(request));
        var head =
                "%s %s HTTP/1.1\r\n%s"
                        .formatted(
                                request.getMethod(),
                                ProxyExchange.path(way, request),
                                headers.asString());
        out().write(head.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void answer(BackendResponse answer) throws IOException {
        response.setStatus(answer.code());
        var headers = response.getHeaders();
        answer.passedOn().forEach(header -> headers.add(header.getKey(), header.getValue()));
        way.answer().accept(headers);
        if (answer.code() == BackendResponse.SWITCHING) {
            headers.put(HttpHeader.CONNECTION, "Upgrade");
            headers.put(HttpHeader.UPGRADE, String.valueOf(answer.header("Upgrade")));
            socket.setSoTimeout(0);
            TunnelConnection.begin(request, this);
        } else {
            var out = Content.Sink.asOutputStream(response);
            answer.body().transferTo(out);
            out.close(); // not after a failure: the client would take the body for whole
            end();
        }
        callback.succeeded();
    }

    @Override
    public InputStream in() {
        return in;
    }

    @Override
    public OutputStream out() throws IOException {
        return socket.getOutputStream();
    }

    @Override
    public void end() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a connection to a Pod was not closed cleanly", e);
        }
    }
}
