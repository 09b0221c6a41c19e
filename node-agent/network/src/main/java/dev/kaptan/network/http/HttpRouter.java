package dev.kaptan.network.http;

import org.eclipse.jetty.server.Request;

/** Decides where a request goes. Called by many threads at once. */
@FunctionalInterface
public interface HttpRouter {

    RoutingDecision find(Request request);
}
