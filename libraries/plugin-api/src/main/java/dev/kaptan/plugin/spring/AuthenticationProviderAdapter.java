package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.authentication.ProviderNotFoundException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Has Spring Security's providers of {@link BearerTokenAuthenticationToken}s, such as {@code
 * JwtAuthenticationProvider}, authenticate API requests. The name of a result is the user, and its
 * authorities are the groups.
 */
public final class AuthenticationProviderAdapter implements TokenAuthenticator {

    private final ProviderManager providers;

    private AuthenticationProviderAdapter(List<AuthenticationProvider> providers) {
        this.providers = new ProviderManager(providers);
    }

    /**
     * Returns an authenticator that tries the providers in order, or null if none of them supports
     * bearer tokens.
     */
    public static @Nullable TokenAuthenticator of(
            List<? extends AuthenticationProvider> providers) {
        List<AuthenticationProvider> supporting = new ArrayList<>(providers);
        supporting.removeIf(provider -> !provider.supports(BearerTokenAuthenticationToken.class));
        return supporting.isEmpty() ? null : new AuthenticationProviderAdapter(supporting);
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        Authentication result;
        try {
            result = providers.authenticate(new BearerTokenAuthenticationToken(token));
        } catch (ProviderNotFoundException unknown) {
            return null;
        } catch (AuthenticationException e) {
            throw new InvalidTokenException(String.valueOf(e.getMessage()));
        }
        if (!result.isAuthenticated() || result.getName().isEmpty()) {
            throw new InvalidTokenException("a provider returned no authenticated user");
        }
        var groups =
                result.getAuthorities().stream()
                        .filter(authority -> !(authority instanceof FactorGrantedAuthority))
                        .map(GrantedAuthority::getAuthority)
                        .filter(Objects::nonNull)
                        .toArray(String[]::new);
        return new Identity(User.of(result.getName(), groups));
    }
}
