package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Authenticators of bearer tokens beside those of service accounts, and what is open without any.
 *
 * @param own asked before them
 * @param remote asked after them: what this server knows itself is told to nobody else
 */
public record AuthenticatorConfig(
        List<TokenAuthenticator> own,
        List<TokenAuthenticator> remote,
        Supplier<AnonymousAccess> anonymous) {

    public AuthenticatorConfig {
        own = List.copyOf(own);
        remote = List.copyOf(remote);
    }

    public List<TokenAuthenticator> all() {
        var all = new ArrayList<>(own);
        all.addAll(remote);
        return all;
    }
}
