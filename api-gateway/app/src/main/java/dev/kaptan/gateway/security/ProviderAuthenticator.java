package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;
import dev.kaptan.api.engine.server.authentication.CredentialAuthenticator;
import dev.kaptan.api.engine.server.authentication.RequestAuthenticator;
import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.authentication.ProviderNotFoundException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Has Spring Security's providers verify the credentials that the handler chain has found. */
public final class ProviderAuthenticator {

    private final ProviderManager providers;

    private ProviderAuthenticator(List<AuthenticationProvider> providers) {
        this.providers = new ProviderManager(providers);
    }

    /**
     * Creates one provider per authentication mechanism, in the order in which they are tried.
     *
     * @param clientAuthorities must return a new list when the CAs change
     */
    public static RequestAuthenticator of(
            Supplier<ApiServer> engine,
            Supplier<List<X509Certificate>> clientAuthorities,
            AuthenticatorConfig tokens,
            Clock clock) {
        var authenticators = new ArrayList<>(tokens.local());
        authenticators.add(
                (token, audiences) -> engine.get().tokens().authenticate(token, audiences));
        authenticators.addAll(tokens.remote());
        var providers = new ArrayList<AuthenticationProvider>();
        providers.add(
                new X509AuthenticationProvider(
                        new DerivedValue<>(
                                clientAuthorities,
                                authorities ->
                                        new ClientCertificateVerifier(
                                                TlsContexts.trustManager(authorities), clock))));
        authenticators.forEach(each -> providers.add(new BearerTokenAuthenticationProvider(each)));
        var spring = new ProviderAuthenticator(providers);
        return new CredentialAuthenticator(spring::certificate, spring::token)
                .orAnonymous(path -> tokens.anonymous().get().allows(path));
    }

    private @Nullable AuthenticatedUser certificate(List<X509Certificate> chain)
            throws CertificateException {
        try {
            return verify(new X509AuthenticationProvider.CertificateChain(chain));
        } catch (AuthenticationException e) {
            throw new CertificateException(e.getMessage());
        }
    }

    private TokenAuthenticator.@Nullable Identity token(String token, List<String> audiences) {
        try {
            var verified = verify(new BearerToken(token));
            return verified == null
                    ? null
                    : new TokenAuthenticator.Identity(verified.user(), audiences);
        } catch (AuthenticationException e) {
            throw new TokenAuthenticator.InvalidTokenException(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable AuthenticatedUser verify(Authentication credentials) {
        try {
            return ((UserAuthenticationToken) providers.authenticate(credentials)).getPrincipal();
        } catch (ProviderNotFoundException unknown) {
            return null;
        }
    }
}
