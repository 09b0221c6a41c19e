package dev.kaptan.network.http;

import org.eclipse.jetty.server.Request;

/** Decides how to handle an HTTP request. Must be thread-safe. */
@FunctionalInterface
public interface HttpRouter {

    RoutingDecision route(Request request);
}
