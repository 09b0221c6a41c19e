package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The bearer token authenticators other than the one for service accounts, and the anonymous access
 * settings.
 *
 * @param local tried before service account tokens
 * @param remote tried last, so that tokens that this server recognizes are never sent elsewhere
 */
public record AuthenticatorConfig(
        List<TokenAuthenticator> local,
        List<TokenAuthenticator> remote,
        Supplier<AnonymousAccess> anonymous) {

    public AuthenticatorConfig {
        local = List.copyOf(local);
        remote = List.copyOf(remote);
    }

    public List<TokenAuthenticator> all() {
        var all = new ArrayList<>(local);
        all.addAll(remote);
        return all;
    }
}
