package dev.kaptan.network.http;

import org.eclipse.jetty.client.ContentSourceRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * One request on its way to a Pod and back. Bodies stream both ways as fast as the slower side
 * takes them, and hold no thread.
 */
final class ProxyExchange {

    /** A Pod that has just gone is still named for a moment. */
    private static final int ATTEMPTS = 3;

    private static final String REPEATED = "repeated";

    private final HttpClient client;
    private final BackendSelector servers;
    private final RoutingDecision.Forward way;
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final long begun = System.nanoTime();

    /** Whether the answer has begun, which then completes the response. */
    private final AtomicBoolean answered = new AtomicBoolean();

    ProxyExchange(
            HttpClient client,
            BackendSelector servers,
            RoutingDecision.Forward way,
            Request request,
            Response response,
            Callback callback) {
        this.client = client;
        this.servers = servers;
        this.way = way;
        this.request = request;
        this.response = response;
        this.callback = callback;
    }

    void send() {
        var server = servers.choose(way.target(), List.of());
        if (server == null) {
            unavailable(way.target(), request, response, callback);
        } else {
            send(server, List.of());
        }
    }

    /**
     * @param tried servers that did not take it
     */
    private void send(BackendEndpoint server, List<BackendEndpoint> tried) {
        server.requests().incrementAndGet();
        var passed =
                new VerbatimRequest(client, server, path(way, request))
                        .method(request.getMethod())
                        .version(HttpVersion.HTTP_1_1)
                        .headers(headers -> ProxiedHeaders.ofRequest(request, headers, way))
                        .timeout(timeout(), TimeUnit.MILLISECONDS)
                        .onResponseContentSource(this::answer);
        if (!tried.isEmpty()) {
            // Kept connections have a destination without a tag; this one is not kept.
            passed.tag(REPEATED).headers(headers -> headers.put(HttpHeader.CONNECTION, "close"));
        }
        if (hasBody()) {
            passed.body(new RetryableBody(request));
        }
        passed.send(result -> {
            server.requests().decrementAndGet();
            complete(result, server, tried);
        });
    }

    /**
     * The request target for the Pod, one character for each byte: Jetty decodes a request line as
     * UTF-8, but encodes one as ISO-8859-1.
     */
    static String path(RoutingDecision.Forward way, Request request) {
        var path = way.path();
        var target = path == null ? request.getHttpURI().getPathQuery() : path;
        return new String(target.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Milliseconds for the next attempt; 0 for no limit. */
    private long timeout() {
        var whole = way.whole();
        long left =
                whole == null
                        ? Long.MAX_VALUE
                        : Math.max(1, whole.toMillis() - (System.nanoTime() - begun) / 1_000_000);
        var attempt = way.attempt();
        long shortest = Math.min(left, attempt == null ? Long.MAX_VALUE : attempt.toMillis());
        return shortest == Long.MAX_VALUE ? 0 : shortest;
    }

    private boolean hasBody() {
        var headers = request.getHeaders();
        return headers.contains(HttpHeader.TRANSFER_ENCODING)
                || headers.getLongField(HttpHeader.CONTENT_LENGTH) > 0;
    }

    /** The client's body; another server gets it if the first did not even connect. */
    private static final class RetryableBody extends ContentSourceRequestContent {

        private volatile boolean begun;

        RetryableBody(Content.Source source) {
            super(source, null);
        }

        @Override
        public Content.Chunk read() {
            begun = true;
            return super.read();
        }

        @Override
        public void fail(Throwable failure) {
            if (begun) {
                super.fail(failure);
            }
        }

        @Override
        public void fail(Throwable failure, boolean last) {
            if (begun) {
                super.fail(failure, last);
            }
        }
    }

    /** Nothing of an answer reaches the response before, so that others can take the request. */
    private void answer(org.eclipse.jetty.client.Response answer, Content.Source body) {
        answered.set(true);
        response.setStatus(answer.getStatus());
        ProxiedHeaders.copy(answer.getHeaders(), response.getHeaders());
        way.answer().accept(response.getHeaders());
        Content.copy(body, response, callback);
    }

    private void complete(Result result, BackendEndpoint server, List<BackendEndpoint> tried) {
        if (answered.get()) {
            return;
        }
        var failure = result.getFailure();
        var all = Stream.concat(tried.stream(), Stream.of(server)).toList();
        if (all.size() < ATTEMPTS && mayRepeat(failure)) {
            // A server may just have closed all kept connections; it takes a new one.
            var other = servers.choose(way.target(), all);
            send(other == null ? server : other, all);
        } else {
            refuse(failure);
        }
    }

    /** What has reached no server can go to another; so can what changes nothing. */
    private boolean mayRepeat(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof SocketTimeoutException
                || (!hasBody()
                        && !(failure instanceof TimeoutException)
                        && (HttpMethod.GET.is(request.getMethod())
                                || HttpMethod.HEAD.is(request.getMethod())));
    }

    private void refuse(Throwable failure) {
        if (failure instanceof BodyTimeoutRequest.BodyTimeoutException silence) {
            // The rest of the body may still come: the next request cannot begin here.
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
            Response.writeError(
                    request,
                    response,
                    callback,
                    HttpStatus.REQUEST_TIMEOUT_408,
                    silence.getMessage());
            return;
        }
        boolean late = failure instanceof TimeoutException;
        Response.writeError(
                request,
                response,
                callback,
                late ? HttpStatus.GATEWAY_TIMEOUT_504 : HttpStatus.BAD_GATEWAY_502,
                "service %s does not answer: %s"
                        .formatted(way.target().service(), failure.getMessage()));
    }

    static void unavailable(ServiceBackend target, Request request, Response response, Callback callback) {
        Response.writeError(
                request,
                response,
                callback,
                HttpStatus.SERVICE_UNAVAILABLE_503,
                "service "
                        + target.service()
                        + " has no ready endpoint for this port, or a NetworkPolicy closes it");
    }
}
