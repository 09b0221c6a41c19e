package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;

import java.util.List;

/**
 * Adapts a token authenticator to Spring Security. The authenticator itself uses no Spring types,
 * because the engine also calls it for TokenReviews.
 */
record BearerTokenAuthenticationProvider(TokenAuthenticator authenticator)
        implements AuthenticationProvider {

    @Override
    public boolean supports(Class<?> credentials) {
        return credentials == BearerToken.class;
    }

    @Override
    public @Nullable Authentication authenticate(Authentication credentials) {
        try {
            var token = ((BearerToken) credentials).getCredentials();
            var identity = authenticator.authenticate(token, List.of());
            return identity == null
                    ? null
                    : new UserAuthenticationToken(AuthenticatedUser.of(identity.user()));
        } catch (InvalidTokenException e) {
            throw new RejectedCredentialsException(String.valueOf(e.getMessage()));
        }
    }
}
