package dev.kaptan.gateway.security;

import dev.kaptan.plugin.authentication.TokenAuthenticator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The anonymous access settings and all bearer token authenticators except the one for service
 * accounts.
 *
 * @param local tried before service account tokens
 * @param remote tried last, so that locally known tokens are never sent to a webhook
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
