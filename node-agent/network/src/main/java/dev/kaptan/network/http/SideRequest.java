package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A request that the proxy sends besides the client's: a mirrored copy, or a subrequest. The body
 * of the response is discarded. Confined to the client's event loop.
 */
final class SideRequest implements BackendListener {
    private static final int MAX_ATTEMPTS = 3;

    /** The time for the response after the request is complete, as in nginx. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** How far a mirror may lag before it is dropped. It never slows the client down. */
    private static final int MAX_PENDING_BYTES = 1 << 20;

    /** The requests in flight above which a Pod gets no more mirrored ones. */
    private static final int MAX_MIRRORED = 128;

    private final ProxyContext context;
    private final BackendRequest request;
    private final Alarm timeout;
    private final List<BackendEndpoint> tried = new ArrayList<>();
    private final Queue<HttpContent> waiting = new ArrayDeque<>();

    /** Takes the response head, or null after a failure. Null once it has, and for a mirror. */
    private @Nullable Consumer<@Nullable HttpResponse> receiver;

    private @Nullable BackendEndpoint endpoint;
    private @Nullable BackendHandler backend;
    private @Nullable HttpResponse response;
    private long waitingBytes;
    private boolean complete;
    private boolean closed;

    private SideRequest(
            ClientHandler client,
            BackendRequest request,
            @Nullable Consumer<@Nullable HttpResponse> receiver) {
        this.context = client.context;
        this.request = request;
        this.receiver = receiver;
        this.timeout = new Alarm(client.channel.eventLoop(), this::close);
    }

    /** Prepares a copy of a request, whose body must be given to {@link #offer}. */
    static SideRequest mirror(
            HttpRequest head, ClientHandler client, RoutingDecision.Forward forward)
            throws BadRequestException {
        return new SideRequest(client, BackendRequest.of(copy(head), client, forward), null);
    }

    /** Prepares a request with the client's headers and no body. */
    static SideRequest subrequest(
            HttpRequest head,
            ClientHandler client,
            RoutingDecision.Subrequest subrequest,
            Consumer<@Nullable HttpResponse> receiver)
            throws BadRequestException {
        var copy = copy(head).setMethod(HttpMethod.valueOf(subrequest.method()));
        copy.headers().remove(ProxyHeaders.CONTENT_LENGTH).remove(ProxyHeaders.TRANSFER_ENCODING);
        if (!copy.method().equals(HttpMethod.GET)) {
            copy.headers().setInt(ProxyHeaders.CONTENT_LENGTH, 0);
        }
        return new SideRequest(
                client, BackendRequest.of(copy, client, subrequest.forward()), receiver);
    }

    private static HttpRequest copy(HttpRequest head) {
        return new DefaultHttpRequest(
                HttpVersion.HTTP_1_1,
                head.method(),
                head.uri(),
                head.headers().copy().remove(ProxyHeaders.UPGRADE));
    }

    void start() {
        if (!request.hasBody()) {
            onComplete();
        }
        connect(null);
    }

    private void onComplete() {
        complete = true;
        timeout.ringWithin(TIMEOUT_NANOS);
    }

    private void connect(@Nullable BackendEndpoint otherwise) {
        var other = context.backends().choose(request.forward().serviceBackend(), tried);
        var chosen = other == null ? otherwise : other;
        if (chosen == null
                || !context.budget().admits(chosen)
                || (receiver == null && chosen.activeRequests().get() >= MAX_MIRRORED)) {
            close();
            return;
        }
        endpoint = chosen;
        chosen.activeRequests().incrementAndGet();
        var address = request.addressOf(chosen);
        var idle = tried.isEmpty() ? context.pool().poll(address) : null;
        if (idle != null) {
            send(idle);
            return;
        }
        var opened = context.pool().open(address, request.timeouts().connect());
        ProxyChannels.whenDone(
                opened,
                () -> {
                    if (!opened.isSuccess()) {
                        onBackendFailure(opened.cause());
                    } else if (closed) {
                        opened.getNow().release(true);
                    } else {
                        send(opened.getNow());
                    }
                });
    }

    private void send(BackendHandler connected) {
        backend = connected;
        connected.send(request.head(), this);
        sendBody(connected.channel());
    }

    /** Sends a copy of a part of the client's body. */
    void offer(HttpContent part) {
        var channel = backend == null ? null : backend.channel();
        if (closed
                || (channel == null ? waitingBytes : channel.bytesBeforeWritable())
                        > MAX_PENDING_BYTES) {
            close();
            return;
        }
        waitingBytes += part.content().readableBytes();
        waiting.add(part.retainedDuplicate());
        if (part instanceof LastHttpContent) {
            onComplete();
        }
        if (channel != null) {
            sendBody(channel);
        }
    }

    private void sendBody(Channel channel) {
        while (!waiting.isEmpty()) {
            ProxyChannels.write(channel, waiting.remove());
        }
        ProxyChannels.flushSoon(channel);
    }

    /** Called when the client's request is over. A complete mirrored request goes on. */
    void onExchangeEnd() {
        if (!complete || receiver != null) {
            receiver = null;
            close();
        }
    }

    @Override
    public void onResponsePart(HttpObject part) {
        boolean valid = part.decoderResult().isSuccess();
        if (valid
                && part instanceof HttpResponse head
                && head.status().code() >= HttpResponseStatus.OK.code()) {
            response = head;
            deliver(head);
        }
        ReferenceCountUtil.release(part);
        if (!valid) {
            close();
        } else if (part instanceof LastHttpContent && response != null) {
            endAttempt(complete && HttpUtil.isKeepAlive(response));
            close();
        }
    }

    /** Only a subrequest is repeated, because a mirror's body is gone. */
    @Override
    public void onBackendFailure(Throwable cause) {
        var failed = endpoint;
        endAttempt(false);
        if (failed != null && receiver != null && tried.size() + 1 < MAX_ATTEMPTS) {
            tried.add(failed);
            connect(failed);
        } else {
            close();
        }
    }

    private void deliver(@Nullable HttpResponse head) {
        var waiter = receiver;
        receiver = null;
        if (waiter != null) {
            waiter.accept(head);
        }
    }

    private void close() {
        closed = true;
        timeout.cancel();
        endAttempt(false);
        waiting.forEach(HttpContent::release);
        waiting.clear();
        deliver(null);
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
