package dev.kaptan.network.http;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.Consumer;

/** A router's decision for an HTTP request: forward, redirect or reject. */
public sealed interface RoutingDecision {

    /**
     * Forwards the request to a Pod.
     *
     * @param path the rewritten path and query, or null to keep the client's
     * @param requestHeaders modifies the request headers
     * @param responseHeaders modifies the response headers
     * @param requestTimeout the timeout for the whole request, or null for none
     * @param backendTimeout the timeout for each backend attempt, or null for none
     */
    record Forward(
            ServiceBackend serviceBackend,
            @Nullable String path,
            Consumer<HttpFields.Mutable> requestHeaders,
            Consumer<HttpFields.Mutable> responseHeaders,
            @Nullable Duration requestTimeout,
            @Nullable Duration backendTimeout)
            implements RoutingDecision {}

    /** Redirects the client. */
    record Redirect(int status, String location, Consumer<HttpFields.Mutable> responseHeaders)
            implements RoutingDecision {}

    /** Responds with an error without contacting a Pod. */
    record Reject(int status, String message) implements RoutingDecision {}

    /** Returns a decision that forwards the request unchanged. */
    static RoutingDecision forwardTo(ServiceBackend serviceBackend) {
        return new Forward(serviceBackend, null, headers -> {}, headers -> {}, null, null);
    }
}
