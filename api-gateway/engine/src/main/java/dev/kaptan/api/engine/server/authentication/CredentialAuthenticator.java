package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.AccessListener;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Authenticates requests by their client certificate or else their bearer token. Invalid
 * credentials are rejected, even if requests without credentials are allowed.
 */
public final class CredentialAuthenticator {

    private static final Logger log = LoggerFactory.getLogger(CredentialAuthenticator.class);
    private static final String SCHEME = "bearer ";

    private final CertificateAuthenticator certificates;
    private final TokenAuthenticator tokens;
    private final AccessListener listener;
    private final AuthenticationFailureThrottle failures;

    public CredentialAuthenticator(
            CertificateAuthenticator certificates,
            TokenAuthenticator tokens,
            AccessListener listener) {
        this(
                certificates,
                tokens,
                listener,
                new AuthenticationFailureThrottle(System::nanoTime, Thread::sleep));
    }

    CredentialAuthenticator(
            CertificateAuthenticator certificates,
            TokenAuthenticator tokens,
            AccessListener listener,
            AuthenticationFailureThrottle failures) {
        this.listener = listener;
        this.certificates = certificates;
        this.tokens = tokens;
        this.failures = failures;
    }

    /**
     * @param paths the paths that requests without credentials may use as {@code system:anonymous}
     */
    public RequestAuthenticator orAnonymous(Predicate<String> paths) {
        return exchange -> {
            var user = authenticate(exchange);
            if (user == null && !paths.test(exchange.context().info().path())) {
                throw ApiException.unauthorized();
            }
            return user == null ? AuthenticatedUser.of(User.anonymous()) : user;
        };
    }

    /**
     * @param peer the user of requests without credentials, whom the transport has verified
     */
    public RequestAuthenticator orElse(User peer) {
        return exchange ->
                Objects.requireNonNullElse(authenticate(exchange), AuthenticatedUser.of(peer));
    }

    /** Returns null if there are no credentials. Clients must not see why theirs are rejected. */
    private @Nullable AuthenticatedUser authenticate(Exchange exchange) {
        var rejected = new ArrayList<String>();
        var user = verify(exchange.certificates(), rejected);
        if (user == null) {
            user = verify(bearerToken(exchange), rejected);
        }
        if (user != null) {
            listener.authenticated(user.user());
        } else if (!rejected.isEmpty()) {
            log.debug("Rejected credentials: {}", rejected);
            listener.rejected(String.join("; ", rejected));
            failures.await(exchange.remoteAddress());
            throw ApiException.unauthorized();
        }
        return user;
    }

    private @Nullable AuthenticatedUser verify(List<X509Certificate> chain, List<String> rejected) {
        try {
            return chain.isEmpty() ? null : certificates.authenticate(chain);
        } catch (CertificateException e) {
            rejected.add("client certificate: " + e.getMessage());
            return null;
        }
    }

    private @Nullable AuthenticatedUser verify(String token, List<String> rejected) {
        if (token.isEmpty()) {
            return null;
        }
        try {
            var identity = tokens.authenticate(token, List.of());
            if (identity != null) {
                return AuthenticatedUser.of(identity.user().authenticated());
            }
            rejected.add("unknown bearer token");
        } catch (TokenAuthenticator.InvalidTokenException e) {
            rejected.add("bearer token: " + e.getMessage());
        }
        return null;
    }

    /** Reads the Authorization header or, for browsers, a WebSocket subprotocol. */
    public static String bearerToken(Exchange exchange) {
        var header = exchange.header("Authorization");
        if (header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return header.substring(SCHEME.length()).strip();
        }
        return WebSocketProtocols.isUpgradeRequest(exchange)
                ? WebSocketProtocols.bearerToken(exchange).orElse("")
                : "";
    }
}
