package dev.kaptan.network.http;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.Consumer;

/** What becomes of a request. */
public sealed interface RoutingDecision {

    /**
     * A Pod gets it.
     *
     * @param path with the query, if it is not the client's
     * @param request changes headers on the way to the Pod
     * @param answer changes headers on the way back
     * @param whole how long the answer may take; null for no limit
     * @param attempt how long one Pod may take; null for no limit
     */
    record Forward(
            ServiceBackend target,
            @Nullable String path,
            Consumer<HttpFields.Mutable> request,
            Consumer<HttpFields.Mutable> answer,
            @Nullable Duration whole,
            @Nullable Duration attempt)
            implements RoutingDecision {}

    /** The client is sent elsewhere. */
    record Redirect(int status, String location, Consumer<HttpFields.Mutable> answer)
            implements RoutingDecision {}

    /** Nobody gets it. */
    record Reject(int status, String message) implements RoutingDecision {}

    /** A Pod gets the request as the client sent it. */
    static RoutingDecision to(ServiceBackend target) {
        return new Forward(target, null, headers -> {}, headers -> {}, null, null);
    }
}
