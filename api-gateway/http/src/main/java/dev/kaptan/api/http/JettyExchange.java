package dev.kaptan.api.http;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.http.ClientDisconnectDetector;
import dev.kaptan.service.http.ConnectionLimits;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;

/** A request that has arrived on a connection. */
public final class JettyExchange extends Exchange {

    private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(5);

    /** For an upload that a handler has accepted at first. It may be large, and the link slow. */
    private static final Duration ABANDONED_TIMEOUT = Duration.ofMinutes(1);

    private static final long DISCARD_LIMIT_BYTES = 64 << 20;

    private final Request request;
    private final Response response;
    private final Executor threads;
    private @Nullable InputStream in;
    private Duration discardTimeout = DISCARD_TIMEOUT;
    private Callback.@Nullable Completable handedOver;

    /**
     * @param threads runs the writers of WebSocket connections
     */
    JettyExchange(Request request, Response response, Executor threads) {
        super(
                request.getMethod(),
                Objects.requireNonNullElse(request.getHttpURI().getPath(), ""),
                request.getHttpURI().getQuery());
        this.request = request;
        this.response = response;
        this.threads = threads;
    }

    /**
     * Returns the Jetty request of an exchange, for taking over its connection.
     *
     * @throws ApiException BadRequest if it has no HTTP/1.1 connection
     */
    public static Request http1Request(Exchange exchange) {
        if (exchange instanceof JettyExchange jetty
                && jetty.request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_1) {
            return jetty.request;
        }
        throw ApiException.badRequest("only HTTP/1.1 connections can be upgraded");
    }

    /**
     * Lets a Jetty handler respond, on this thread.
     *
     * @throws ApiException NotFound if the handler declines, or the request has no connection
     */
    public static void delegate(Exchange exchange, Request.Handler handler) throws IOException {
        var completion = new Callback.Completable();
        try {
            if (!(exchange instanceof JettyExchange jetty)
                    || !handler.handle(jetty.request, jetty.response, completion)) {
                throw ApiException.unknownPath();
            }
            jetty.setStatus(jetty.response.getStatus());
            jetty.handedOver = completion;
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    @Override
    public @Nullable String header(String name) {
        var value = request.getHeaders().get(name);
        // HTTP/2 has the pseudo-header :authority in its place.
        return value == null && name.equalsIgnoreCase("Host")
                ? request.getHttpURI().getAuthority()
                : value;
    }

    @Override
    public List<String> headers(String name) {
        return request.getHeaders().getValuesList(name);
    }

    @Override
    public Collection<String> headerNames() {
        return request.getHeaders().getFieldNamesCollection();
    }

    @Override
    public boolean isPlaintext() {
        return !(request.getConnectionMetaData().getConnection().getEndPoint()
                instanceof SslConnection.SslEndPoint);
    }

    @Override
    public long contentLength() {
        return request.getLength();
    }

    @Override
    public InputStream in() {
        if (in == null) {
            in = Content.Source.asInputStream(request);
        }
        return in;
    }

    @Override
    public void abandonBody() throws IOException {
        if (in != null) {
            in.skipNBytes(in.available()); // releases the stream's buffer
            in = null;
            discardTimeout = ABANDONED_TIMEOUT;
        }
    }

    @Override
    public String remoteAddress() {
        return Request.getRemoteAddr(request);
    }

    @Override
    public List<X509Certificate> certificates() {
        return request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE)
                                instanceof EndPoint.SslSessionData tls
                        && tls.peerCertificates() != null
                ? Arrays.asList(tls.peerCertificates())
                : List.of();
    }

    @Override
    protected void onAuthenticated() {
        ConnectionLimits.markAuthenticated(request::getAttribute);
    }

    @Override
    public void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    @Override
    public void addHeader(String name, String value) {
        response.getHeaders().add(name, value);
    }

    @Override
    protected void send(ByteBuffer bytes, boolean last) throws IOException {
        prepare(last);
        Content.Sink.write(response, last, bytes);
    }

    /**
     * Jetty closes an HTTP/1.1 connection whose request body is partly read, so the client must not
     * reuse it.
     */
    private void prepare(boolean last) {
        if (!response.isCommitted()) {
            response.setStatus(status());
            if (last && !discardsBody() && !request.consumeAvailable()) {
                response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
            }
        }
    }

    /**
     * An HTTP/1.1 body that a handler still holds may have failed, and only the response's header
     * can announce that the connection closes.
     */
    private boolean discardsBody() {
        return in == null || isMultiplexed();
    }

    private boolean isMultiplexed() {
        return request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
    }

    @Override
    public Subscription onDisconnect(Runnable action) {
        return ClientDisconnectDetector.of(request, action)::close;
    }

    @Override
    public void upgradeToWebSocket(
            @Nullable String protocol, WebSocketWriter writer, Runnable ended) {
        var handshake = new Callback.Completable();
        var stream = new WebSocketStream(writer, ended, threads);
        if (!stream.accept(protocol, request, response, handshake)) {
            throw ApiException.badRequest("the request is not a valid WebSocket handshake");
        }
        setStatus(HttpStatus.SWITCHING_PROTOCOLS_101);
        handedOver = handshake;
    }

    /** Sends what remains of the response, without blocking. */
    void complete(Callback done) {
        if (handedOver != null) {
            done.completeWith(handedOver);
            return;
        }
        var sent = discardsBody() ? Callback.from(() -> discardBody(done), done::failed) : done;
        if (out().isClosed()) {
            sent.succeeded();
        } else {
            prepare(true);
            response.write(true, out().drain(), sent);
        }
    }

    /**
     * Reads the rest of the request body after the response. Otherwise Jetty closes the connection
     * or resets the stream, and a client whose upload fails may discard the response.
     */
    private void discardBody(Callback done) {
        var discarded = new Callback.Completable();
        long limit = Request.getContentBytesRead(request) + DISCARD_LIMIT_BYTES;
        var rest =
                new Request.Wrapper(request) {
                    @Override
                    public Content.@Nullable Chunk read() {
                        return Request.getContentBytesRead(request) > limit
                                ? Content.Chunk.from(new IOException("too much to discard"))
                                : super.read();
                    }
                };
        try {
            Content.Source.consumeAll(rest, discarded);
        } catch (RuntimeException readPending) {
            discarded.failed(readPending);
        }
        discarded
                .orTimeout(discardTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((result, failure) -> {
                    if (failure == null) {
                        done.succeeded();
                    } else {
                        abort(failure, done);
                    }
                });
    }

    /**
     * Closes the connection or resets the HTTP/2 stream. Jetty does not log this exception type.
     */
    void abort(Throwable cause, Callback done) {
        if (!isMultiplexed()) {
            request.getConnectionMetaData().getConnection().getEndPoint().close();
        }
        done.failed(new Request.Handler.AbortException(new EofException(cause)));
    }
}
