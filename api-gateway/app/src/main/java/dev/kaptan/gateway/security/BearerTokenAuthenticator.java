package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.gateway.http.WebSocketProtocols;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Authenticates bearer tokens from the Authorization header or, for browsers, from a WebSocket
 * subprotocol.
 */
final class BearerTokenAuthenticator implements RequestAuthenticator {

    private static final String SCHEME = "bearer ";

    private final List<TokenAuthenticator> authenticators;

    /**
     * @param authenticators tried in order until one recognizes the token
     */
    BearerTokenAuthenticator(List<TokenAuthenticator> authenticators) {
        this.authenticators = List.copyOf(authenticators);
    }

    @Override
    public AuthenticationResult authenticate(HttpServletRequest request) {
        var token = token(request);
        return token == null ? new AuthenticationResult.NoCredentials() : verify(token);
    }

    private AuthenticationResult verify(String token) {
        try {
            for (var authenticator : authenticators) {
                var identity = authenticator.authenticate(token, List.of());
                if (identity != null) {
                    return new AuthenticationResult.Authenticated(identity.user());
                }
            }
            return new AuthenticationResult.Rejected("unknown bearer token");
        } catch (InvalidTokenException e) {
            return new AuthenticationResult.Rejected("bearer token: " + e.getMessage());
        }
    }

    private static @Nullable String token(HttpServletRequest request) {
        var header = request.getHeader("Authorization");
        if (header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            var token = header.substring(SCHEME.length()).strip();
            return token.isEmpty() ? null : token;
        }
        return WebSocketProtocols.isUpgradeRequest(request)
                ? WebSocketProtocols.bearerToken(request).orElse(null)
                : null;
    }
}
