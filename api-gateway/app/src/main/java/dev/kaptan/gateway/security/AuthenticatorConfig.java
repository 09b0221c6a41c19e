package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;
import dev.kaptan.api.engine.server.authentication.CredentialAuthenticator;
import dev.kaptan.api.engine.server.authentication.RequestAuthenticator;
import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.service.tls.TlsContexts;

import java.security.cert.X509Certificate;
import java.time.Clock;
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

    /**
     * Returns the authenticator of requests. The first one that knows a token accepts or rejects
     * it, so an expired ServiceAccount token is never sent to a webhook.
     *
     * @param clientAuthorities must return a new list when the CAs change
     */
    public RequestAuthenticator authenticator(
            Supplier<ApiServer> engine,
            Supplier<List<X509Certificate>> clientAuthorities,
            AccessListener listener,
            Clock clock) {
        var tokens = new ArrayList<>(local);
        tokens.add((token, audiences) -> engine.get().tokens().authenticate(token, audiences));
        tokens.addAll(remote);
        var certificates =
                new DerivedValue<>(
                        clientAuthorities,
                        authorities ->
                                new ClientCertificateVerifier(
                                        TlsContexts.trustManager(authorities), clock));
        return new CredentialAuthenticator(
                        chain -> certificates.get().authenticate(chain),
                        TokenAuthenticators.union(tokens),
                        listener)
                .orAnonymous(path -> anonymous.get().allows(path));
    }
}
