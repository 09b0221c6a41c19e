package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.AccessListener;

import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What an application plugs into the handler chain.
 *
 * @param publicPaths runs before authentication, for files that anyone may load
 * @param users adjusts each authenticated or impersonated user
 * @param listener learns of denied requests
 * @param tracing runs when the user is known
 * @param paths further endpoints by their exact path, authorized like any non-resource URL
 */
public record ChainPorts(
        RequestFilter publicPaths,
        Auditor auditor,
        UnaryOperator<User> users,
        AccessListener listener,
        RequestFilter tracing,
        Map<String, Function<Exchange, ApiResponse>> paths) {

    public ChainPorts {
        paths = Map.copyOf(paths);
    }
}
