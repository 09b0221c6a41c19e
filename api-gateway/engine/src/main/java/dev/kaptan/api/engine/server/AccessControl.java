package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import java.util.List;

/**
 * How an {@link InMemoryApiServer} admits clients, beyond what plugins may change.
 *
 * @param publicPaths serves files before authentication
 * @param sessions authenticate the tokens of web UIs, which may be those of any user
 */
public record AccessControl(
        RequestFilter publicPaths,
        List<TokenAuthenticator> sessions,
        AuthorizerFactory authorizer) {

    public static final AccessControl STANDARD =
            new AccessControl(RequestFilter.NONE, List.of(), AuthorizerFactory.NODE_RBAC);
}
