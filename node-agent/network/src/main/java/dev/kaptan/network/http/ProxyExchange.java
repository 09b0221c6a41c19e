package dev.kaptan.network.http;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One request of a client and the response to it. The exchange routes the request, and responds
 * itself or hands it to a {@link ForwardedRequest}. Confined to the client's event loop.
 */
final class ProxyExchange {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyExchange.class);

    /** How long a client may take no response data. */
    private static final Duration CLIENT_READ_TIMEOUT = Duration.ofMinutes(10);

    private enum Stage {
        AWAITING_RESPONSE,
        RESPONDING,
        /** The client has yet to take the end of the response. */
        FINISHING,
        CANCELLED
    }

    private final ClientHandler client;
    private final HttpRequest head;
    private final RequestBody body = new RequestBody();
    private Stage stage = Stage.AWAITING_RESPONSE;
    private boolean requestEnded;
    private @Nullable ForwardedRequest forwarded;
    private @Nullable SideRequest subrequest;

    /** The filters around the decision, innermost first. */
    private List<RoutingDecision.Filtered> filters = List.of();

    /** When data last moved in either direction, from {@link System#nanoTime()}. */
    private long lastProgress = System.nanoTime();

    ProxyExchange(ClientHandler client, HttpRequest head) {
        this.client = client;
        this.head = head;
    }

    void start() {
        IncomingRequest request;
        try {
            request = RequestHeads.parse(head, client);
        } catch (BadRequestException e) {
            reject(e.rejection());
            return;
        }
        requestEnded =
                !HttpUtil.isTransferEncodingChunked(head)
                        && HttpUtil.getContentLength(head, 0L) == 0;
        carryOut(() -> client.context.router().route(request));
    }

    private void carryOut(Callable<RoutingDecision> decision) {
        try {
            switch (decision.call()) {
                case RoutingDecision.Forward forward -> forward(forward);
                case RoutingDecision.Redirect redirect -> respond(DirectResponses.of(redirect));
                case RoutingDecision.Reject reject -> reject(reject);
                case RoutingDecision.Deferred(var slow) -> defer(slow);
                case RoutingDecision.NoContent _ -> respond(DirectResponses.noContent());
                case RoutingDecision.Filtered filtered -> {
                    filters = Stream.concat(Stream.of(filtered), filters.stream()).toList();
                    carryOut(filtered::decision);
                }
                case RoutingDecision.Subrequest asked -> {
                    subrequest =
                            SideRequest.subrequest(
                                    head,
                                    client,
                                    asked,
                                    response -> resume(() -> asked.then().apply(response)));
                    subrequest.start();
                }
            }
        } catch (BadRequestException e) {
            reject(e.rejection());
        } catch (Exception e) {
            LOG.debug("failed to route a request", e);
            fail(HttpResponseStatus.INTERNAL_SERVER_ERROR, "the route for this request failed");
        }
    }

    private void defer(Supplier<RoutingDecision> slow) {
        var decision = ProxyChannels.offLoop(client.channel.eventLoop(), slow::get);
        ProxyChannels.whenDone(
                decision,
                () -> {
                    if (isOpen()) {
                        resume(decision::get);
                        return;
                    }
                    for (var late = decision.getNow();
                            late instanceof RoutingDecision.Filtered filtered;
                            late = filtered.decision()) {
                        filtered.done().run();
                    }
                });
    }

    /** Carries out a decision that came later, while the client was not being read. */
    private void resume(Callable<RoutingDecision> decision) {
        carryOut(decision);
        if (forwarded != null) {
            forwarded.flush();
            onWritabilityChanged();
        }
    }

    private void forward(RoutingDecision.Forward decided) throws BadRequestException {
        var forward = decided;
        for (var filter : filters) {
            forward = forward.withRequestHeaders(filter.requestHeaders());
        }
        long limit = forward.options().maxBodyBytes();
        body.limitTo(limit);
        if (HttpUtil.getContentLength(head, 0L) > limit || body.isTooLarge()) {
            failAsTooLarge();
            return;
        }
        for (var copy : forward.mirrors()) {
            var mirror = SideRequest.mirror(head, client, copy);
            body.copyTo(mirror);
            mirror.start();
        }
        forwarded =
                new ForwardedRequest(this, client, BackendRequest.of(head, client, forward), body);
        forwarded.start();
    }

    void onRequestContent(HttpContent content) {
        if (requestEnded || !isOpen()) {
            content.release();
        } else if (content.decoderResult().isFailure()) {
            content.release();
            fail(HttpResponseStatus.BAD_REQUEST, "the request body is malformed");
        } else {
            requestEnded = content instanceof LastHttpContent;
            body.add(content);
            if (body.isTooLarge()) {
                failAsTooLarge();
                return;
            }
            if (forwarded != null) {
                forwarded.sendBody();
            }
            // After the request, reading goes on so that the proxy notices when the client leaves.
            client.channel.config().setAutoRead(requestEnded || takesBody());
        }
    }

    private boolean takesBody() {
        return !isOpen() || (forwarded != null && forwarded.takesBody());
    }

    void onClientReadComplete() {
        if (forwarded != null) {
            forwarded.flush();
        }
        onProgress();
    }

    /** Lets each side be read only as fast as the other takes the data. */
    void onWritabilityChanged() {
        if (!requestEnded) {
            client.channel.config().setAutoRead(takesBody());
        }
        if (forwarded != null) {
            forwarded.setReading(client.channel.isWritable());
        }
        onProgress();
    }

    void onProgress() {
        lastProgress = System.nanoTime();
        client.alarm.ringWithin(nanosLeft());
    }

    boolean hasResponded() {
        return stage != Stage.AWAITING_RESPONSE;
    }

    private boolean isOpen() {
        return stage == Stage.AWAITING_RESPONSE || stage == Stage.RESPONDING;
    }

    /** Sends a response head, a part of its body, or both. The last part ends the exchange. */
    void respond(HttpObject part) {
        if (part instanceof HttpResponse response) {
            stage = Stage.RESPONDING;
            filter(response);
            client.frame(response, requestEnded);
        }
        if (part instanceof LastHttpContent) {
            end(Stage.FINISHING);
            onWritabilityChanged();
            client.finish(part);
        } else {
            ProxyChannels.write(client.channel, part);
        }
    }

    private void filter(HttpResponse response) {
        for (var filter : filters) {
            try {
                ProxyHeaders.change(response.headers(), filter.responseHeaders());
            } catch (IllegalArgumentException e) {
                LOG.debug("a filter sets an invalid response header", e);
            }
        }
    }

    private void reject(RoutingDecision.Reject reject) {
        respond(DirectResponses.of(reject, head.method()));
    }

    /** Responds with an error, or aborts the response if it has begun. */
    void fail(HttpResponseStatus status, String message) {
        if (hasResponded()) {
            cancel();
            client.abort();
        } else {
            reject(new RoutingDecision.Reject(status.code(), message));
        }
    }

    private void failAsTooLarge() {
        fail(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "the request body is too large");
    }

    /** Stops the exchange and closes its connection or stream to the Pod. */
    void cancel() {
        end(Stage.CANCELLED);
    }

    /** Ends the exchange, whose connections now carry another protocol. */
    void onUpgrade() {
        filters.forEach(
                filter -> ProxyChannels.whenDone(client.channel.closeFuture(), filter.done()));
        filters = List.of();
        cancel();
    }

    private void end(Stage last) {
        stage = last;
        body.discard();
        if (subrequest != null) {
            subrequest.onExchangeEnd();
        }
        filters.forEach(filter -> filter.done().run());
        filters = List.of();
        if (forwarded != null) {
            forwarded.close();
            forwarded = null;
        }
    }

    void checkTimeouts() {
        if (stage == Stage.CANCELLED) {
            return;
        }
        long left = nanosLeft();
        if (left > 0) {
            client.alarm.ringWithin(left);
        } else if (awaitsBody() && (forwarded == null || forwarded.nanosToDeadline() > 0)) {
            fail(
                    HttpResponseStatus.REQUEST_TIMEOUT,
                    "the client sent no request body data for %d s"
                            .formatted(allowedSilence().toSeconds()));
        } else {
            fail(HttpResponseStatus.GATEWAY_TIMEOUT, "the Service did not respond in time");
        }
    }

    private long nanosLeft() {
        long silence = ProxyTimeouts.nanos(allowedSilence()) - (System.nanoTime() - lastProgress);
        return forwarded == null ? silence : Math.min(silence, forwarded.nanosToDeadline());
    }

    /** Returns the timeout of the side that the proxy is waiting for. */
    private Duration allowedSilence() {
        if (forwarded == null || !client.channel.isWritable()) {
            return CLIENT_READ_TIMEOUT;
        }
        return awaitsBody() ? client.context.bodyTimeout() : forwarded.allowedSilence();
    }

    private boolean awaitsBody() {
        return !requestEnded && !hasResponded() && forwarded != null && forwarded.awaitsBody();
    }
}
