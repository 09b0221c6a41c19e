package dev.kaptan.network.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A router's decision for an HTTP request. */
public sealed interface RoutingDecision {

    /**
     * Forwards the request to a Pod.
     *
     * @param target the rewritten path and query, or null to keep the client's. The proxy
     *     percent-encodes only what a request line cannot hold, and refuses dot segments.
     * @param requestHeaders modifies the request headers, after the forwarding headers are set
     * @param responseHeaders modifies the response headers
     * @param mirrors where copies of the request go, whose responses are ignored
     * @param affinityCookie returns the {@code Set-Cookie} value for the Pod that responded, or
     *     null
     */
    record Forward(
            ServiceBackend serviceBackend,
            @Nullable String target,
            Consumer<HttpHeaders> requestHeaders,
            Consumer<HttpHeaders> responseHeaders,
            ForwardOptions options,
            List<Forward> mirrors,
            @Nullable Function<BackendEndpoint, @Nullable String> affinityCookie)
            implements RoutingDecision {
        public Forward(
                ServiceBackend serviceBackend,
                @Nullable String target,
                Consumer<HttpHeaders> requestHeaders,
                Consumer<HttpHeaders> responseHeaders,
                ForwardOptions options) {
            this(serviceBackend, target, requestHeaders, responseHeaders, options, List.of(), null);
        }

        public Forward withMirrors(List<Forward> copies) {
            return new Forward(
                    serviceBackend,
                    target,
                    requestHeaders,
                    responseHeaders,
                    options,
                    copies,
                    affinityCookie);
        }

        /** Returns a decision that changes the request headers further. */
        public Forward withRequestHeaders(Consumer<HttpHeaders> changes) {
            return new Forward(
                    serviceBackend,
                    target,
                    requestHeaders.andThen(changes),
                    responseHeaders,
                    options,
                    mirrors,
                    affinityCookie);
        }
    }

    /** Responds with status 204. */
    record NoContent() implements RoutingDecision {}

    /**
     * Adds to another decision, whatever that turns out to be.
     *
     * @param requestHeaders modifies the request headers after the decision does, if it forwards
     * @param responseHeaders modifies the headers of any response, also of the proxy's own errors
     * @param done runs once when the request has ended, or else the connection that it upgraded
     */
    record Filtered(
            RoutingDecision decision,
            Consumer<HttpHeaders> requestHeaders,
            Consumer<HttpHeaders> responseHeaders,
            Runnable done)
            implements RoutingDecision {
        public Filtered(RoutingDecision decision, Consumer<HttpHeaders> responseHeaders) {
            this(decision, _ -> {}, responseHeaders, () -> {});
        }
    }

    /**
     * Sends the request's head to another backend first, and decides by the response.
     *
     * @param then gets the response head, or null if none came in time; must not block
     */
    record Subrequest(
            String method, Forward forward, Function<@Nullable HttpResponse, RoutingDecision> then)
            implements RoutingDecision {}

    /** Redirects the client. */
    record Redirect(int status, String location, Consumer<HttpHeaders> responseHeaders)
            implements RoutingDecision {}

    /**
     * Responds with an error without contacting a Pod.
     *
     * @param headers response headers, such as {@code WWW-Authenticate}
     */
    record Reject(int status, String message, Map<String, String> headers)
            implements RoutingDecision {

        public Reject {
            headers = Map.copyOf(headers);
        }

        public Reject(int status, String message) {
            this(status, message, Map.of());
        }
    }

    /**
     * Decides on a virtual thread, for slow work such as checking a password hash.
     *
     * @param decision may block; if it throws, the client gets status 500
     */
    record Deferred(Supplier<RoutingDecision> decision) implements RoutingDecision {}

    /** Returns a decision that forwards the request unchanged. */
    static Forward forwardTo(ServiceBackend serviceBackend) {
        return forwardTo(serviceBackend, ForwardOptions.DEFAULTS);
    }

    /** Returns a decision that forwards the request unchanged, with the given options. */
    static Forward forwardTo(ServiceBackend serviceBackend, ForwardOptions options) {
        return new Forward(serviceBackend, null, headers -> {}, headers -> {}, options);
    }
}
