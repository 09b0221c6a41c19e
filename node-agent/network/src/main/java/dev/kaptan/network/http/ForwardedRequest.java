package dev.kaptan.network.http;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends one request to a Pod and relays the response. Bodies stream in both directions at once.
 * Confined to the client's event loop.
 */
final class ForwardedRequest implements BackendListener {

    /** A deleted Pod briefly remains an endpoint, so an attempt can fail. */
    private static final int MAX_ATTEMPTS = 3;

    private static final int MAX_STATUS = 999;

    private final ProxyExchange exchange;
    private final ClientHandler client;
    private final BackendRequest request;
    private final RequestBody body;
    private final long begun = System.nanoTime();
    private long attemptBegun = begun;

    /** The endpoints that have failed for this request. */
    private List<BackendEndpoint> tried = List.of();

    private @Nullable BackendEndpoint endpoint;
    private @Nullable BackendHandler backend;
    private boolean closed;
    private boolean requestSent;
    private boolean unflushed;
    private boolean keepAlive;

    /** What the Pod has yet to send of the length that it announced. */
    private long owedBytes;

    /** The informational response whose end the Pod's decoder has yet to report. */
    private @Nullable HttpResponse interim;

    ForwardedRequest(
            ProxyExchange exchange,
            ClientHandler client,
            BackendRequest request,
            RequestBody body) {
        this.exchange = exchange;
        this.client = client;
        this.request = request;
        this.body = body;
    }

    void start() {
        var chosen = choose();
        if (chosen == null) {
            fail(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "has no ready endpoint for this port, or a NetworkPolicy blocks it");
        } else {
            connect(chosen);
        }
    }

    private @Nullable BackendEndpoint choose() {
        return client.context.backends().choose(request.forward().serviceBackend(), tried);
    }

    private void connect(BackendEndpoint chosen) {
        endpoint = chosen;
        chosen.activeRequests().incrementAndGet();
        var address = request.addressOf(chosen);
        var pool = client.context.pool();
        // If one pooled connection was stale, the others may be too.
        var idle = tried.isEmpty() ? pool.poll(address) : null;
        if (idle != null) {
            send(idle);
            return;
        }
        if (!client.context.budget().admits(chosen)) {
            fail(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "gets no more requests: too many connections are open");
            return;
        }
        var opened = pool.open(address, request.timeouts().connect());
        ProxyChannels.whenDone(opened, () -> onConnected(opened));
        exchange.onProgress();
    }

    private void onConnected(Future<BackendHandler> opened) {
        if (closed) {
            if (opened.isSuccess()) {
                opened.getNow().release(true);
            }
        } else if (opened.isSuccess()) {
            send(opened.getNow());
            flush();
            exchange.onWritabilityChanged();
        } else {
            retryOrFail(opened.cause());
        }
    }

    private void send(BackendHandler connected) {
        backend = connected;
        requestSent = !request.hasBody();
        unflushed = true;
        connected.send(request.head(), this);
        if (request.expectsContinue()) {
            ProxyChannels.write(
                    client.channel,
                    DirectResponses.interim(HttpResponseStatus.CONTINUE, new DefaultHttpHeaders()));
            client.channel.flush();
        }
        sendBody();
    }

    /** Passes the waiting parts of the body on, if a Pod is connected. */
    void sendBody() {
        while (backend != null && body.poll() instanceof HttpContent part) {
            requestSent = part instanceof LastHttpContent;
            unflushed = true;
            ProxyChannels.write(backend.channel(), part);
        }
        if (requestSent) {
            flush();
        }
    }

    void flush() {
        if (backend != null && unflushed) {
            unflushed = false;
            ProxyChannels.flushSoon(backend.channel());
        }
    }

    boolean takesBody() {
        return backend != null && backend.channel().isWritable();
    }

    /** A gRPC stream may pause for as long as its route allows the Pod to. */
    boolean awaitsBody() {
        return takesBody() && !request.isGrpc();
    }

    void setReading(boolean reading) {
        if (backend != null) {
            backend.channel().config().setAutoRead(reading);
        }
    }

    @Override
    public void onBackendWritabilityChanged() {
        exchange.onWritabilityChanged();
    }

    @Override
    public void onBackendReadComplete() {
        client.channel.flush();
        exchange.onProgress();
    }

    @Override
    public void onResponsePart(HttpObject part) {
        if (part.decoderResult().isFailure()) {
            ReferenceCountUtil.release(part);
            onBackendFailure(part.decoderResult().cause());
        } else if (part instanceof HttpResponse head && !isValid(head.status())) {
            fail(HttpResponseStatus.BAD_GATEWAY, "responded with an invalid status");
        } else if (interim != null) {
            ReferenceCountUtil.release(part);
            relayInterim(interim);
        } else if (part instanceof HttpResponse head
                && head.status().code() < HttpResponseStatus.OK.code()) {
            interim = head;
        } else if (!(part instanceof HttpResponse head) || prepare(head)) {
            relay(part);
        }
    }

    private static boolean isValid(HttpResponseStatus status) {
        return status.code() >= HttpResponseStatus.CONTINUE.code() && status.code() <= MAX_STATUS;
    }

    /** Prepares the response head for the client, or fails the exchange and returns false. */
    private boolean prepare(HttpResponse head) {
        var codings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (codings.size() > 1
                || (codings.size() == 1 && !codings.getFirst().equalsIgnoreCase("chunked"))) {
            fail(HttpResponseStatus.BAD_GATEWAY, "responded with an unsupported Transfer-Encoding");
            return false;
        }
        if (!codings.isEmpty()) {
            head.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
        }
        keepAlive = HttpUtil.isKeepAlive(head);
        owedBytes =
                ProxyHeaders.mayHaveBody(request.head().method(), head)
                        ? HttpUtil.getContentLength(head, 0L)
                        : 0;
        try {
            ProxyHeaders.forwardResponse(head.headers(), request.forward().responseHeaders());
            var affinity = request.forward().affinityCookie();
            var cookie = affinity == null ? null : affinity.apply(requireNonNull(endpoint));
            if (cookie != null) {
                head.headers().add("Set-Cookie", cookie);
            }
            return true;
        } catch (IllegalArgumentException _) {
            exchange.fail(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    "the route sets an invalid response header");
            return false;
        }
    }

    private void relay(HttpObject part) {
        if (part instanceof HttpContent content) {
            owedBytes -= content.content().readableBytes();
        }
        if (part instanceof LastHttpContent last) {
            if (owedBytes > 0) { // Netty lets an empty HTTP/2 response pass, as if it were for HEAD
                last.release();
                fail(HttpResponseStatus.BAD_GATEWAY, "sent less than its Content-Length");
                return;
            }
            ProxyHeaders.forwardTrailers(last.trailingHeaders());
            endAttempt(keepAlive && requestSent);
        }
        exchange.respond(part);
    }

    private void relayInterim(HttpResponse head) {
        interim = null;
        if (head.status().code() == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
            switchProtocols(head);
        } else if (head.status().code() != HttpResponseStatus.CONTINUE.code()
                && client.acceptsInterimResponses()) {
            ProxyHeaders.forwardResponse(head.headers(), _ -> {});
            ProxyChannels.write(
                    client.channel, DirectResponses.interim(head.status(), head.headers()));
        }
    }

    private void switchProtocols(HttpResponse head) {
        var protocol = head.headers().get(HttpHeaderNames.UPGRADE);
        if (!request.upgrade() || protocol == null) {
            fail(HttpResponseStatus.BAD_GATEWAY, "switched protocols unexpectedly");
        } else if (prepare(head)) {
            head.headers()
                    .set(ProxyHeaders.CONNECTION, ProxyHeaders.UPGRADE)
                    .set(ProxyHeaders.UPGRADE, protocol);
            ProxyChannels.write(
                    client.channel, DirectResponses.interim(head.status(), head.headers()));
            var upgraded = requireNonNull(backend).channel();
            backend = null;
            exchange.onUpgrade();
            ByteRelay.join(client.channel, upgraded);
        }
    }

    @Override
    public void onBackendFailure(Throwable cause) {
        if (request.isRepeatable() && !exchange.hasResponded()) {
            retryOrFail(cause);
        } else {
            fail(HttpResponseStatus.BAD_GATEWAY, "did not respond: " + cause.getMessage());
        }
    }

    /** Tries another endpoint, or a new connection to the same one if there is no other. */
    private void retryOrFail(Throwable cause) {
        var failed = requireNonNull(endpoint);
        endAttempt(false);
        interim = null;
        tried = Stream.concat(tried.stream(), Stream.of(failed)).toList();
        if (tried.size() < MAX_ATTEMPTS) {
            attemptBegun = System.nanoTime();
            connect(requireNonNullElse(choose(), failed));
        } else {
            fail(
                    cause instanceof ConnectTimeoutException
                            ? HttpResponseStatus.GATEWAY_TIMEOUT
                            : HttpResponseStatus.BAD_GATEWAY,
                    "did not respond: " + cause.getMessage());
        }
    }

    private void fail(HttpResponseStatus status, String problem) {
        exchange.fail(
                status, "service " + request.forward().serviceBackend().service() + " " + problem);
    }

    /** Returns how long the Pod may be silent. Connecting has a timeout of its own. */
    Duration allowedSilence() {
        var timeouts = request.timeouts();
        if (backend == null) {
            return ProxyTimeouts.LONGEST;
        }
        return requestSent || takesBody() ? timeouts.read() : timeouts.send();
    }

    /** Returns the time until the request or the attempt must be complete. */
    long nanosToDeadline() {
        var timeouts = request.timeouts();
        long now = System.nanoTime();
        return Math.min(
                ProxyTimeouts.nanos(timeouts.request()) - (now - begun),
                ProxyTimeouts.nanos(timeouts.attempt()) - (now - attemptBegun));
    }

    void close() {
        closed = true;
        endAttempt(false);
    }

    private void endAttempt(boolean reusable) {
        if (endpoint != null) {
            endpoint.activeRequests().decrementAndGet();
            endpoint = null;
        }
        var used = backend;
        backend = null;
        if (used != null) {
            used.release(reusable);
        }
    }
}
