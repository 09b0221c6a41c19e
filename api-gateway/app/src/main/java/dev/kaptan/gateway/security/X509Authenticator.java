package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.gateway.tls.TlsContexts;
import dev.kaptan.service.Sha256;
import dev.kaptan.service.certificate.CertificateSubject;

import jakarta.servlet.http.HttpServletRequest;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import javax.net.ssl.X509TrustManager;

/**
 * Authenticates X.509 client certificates: the common name is the user, and the organizations are
 * the groups. The TLS handshake itself accepts any certificate.
 */
final class X509Authenticator implements RequestAuthenticator {

    private static final String CHAIN = "jakarta.servlet.request.X509Certificate";
    private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";

    /**
     * The cache is cleared above this size, so that short-lived certificates cannot fill the heap.
     */
    private static final int MAX_CACHED = 10_000;

    private final Clock clock;
    private final Supplier<TrustState> trust;

    /**
     * The trust manager and its verification cache, valid until the CAs change.
     *
     * @param verified the results by client certificate
     */
    private record TrustState(
            X509TrustManager manager, Map<X509Certificate, CachedVerification> verified) {

        static TrustState in(List<X509Certificate> authorities) {
            return new TrustState(TlsContexts.trustManager(authorities), new ConcurrentHashMap<>());
        }
    }

    /** The result of verifying a chain, and when it expires. */
    private record CachedVerification(AuthenticationResult authenticationResult, Instant until) {}

    /**
     * @param authorities the client CAs; a different list instance signals a change
     */
    X509Authenticator(Supplier<List<X509Certificate>> authorities, Clock clock) {
        this.clock = clock;
        this.trust = new DerivedValue<>(authorities, TrustState::in);
    }

    @Override
    public AuthenticationResult authenticate(HttpServletRequest request) {
        if (!(request.getAttribute(CHAIN) instanceof X509Certificate[] chain)
                || chain.length == 0) {
            return new AuthenticationResult.NoCredentials();
        }
        try {
            var result = verify(chain);
            if (result.authenticationResult instanceof AuthenticationResult.Authenticated) {
                ClientCertificateAttribute.set(request, result.until);
            }
            return result.authenticationResult;
        } catch (CertificateException e) {
            return new AuthenticationResult.Rejected("client certificate: " + e.getMessage());
        }
    }

    private CachedVerification verify(X509Certificate[] chain) throws CertificateException {
        TrustState now = trust.get();
        var known = now.verified().get(chain[0]);
        if (known != null && clock.instant().isBefore(known.until)) {
            return known;
        }
        now.manager().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        var result = new CachedVerification(toResult(chain[0]), earliestExpiry(chain));
        cache(chain[0], result, now.verified());
        return result;
    }

    private static void cache(
            X509Certificate leaf,
            CachedVerification result,
            Map<X509Certificate, CachedVerification> verified) {
        if (verified.size() >= MAX_CACHED) {
            verified.clear();
        }
        verified.put(leaf, result);
    }

    private static Instant earliestExpiry(X509Certificate[] chain) {
        return Arrays.stream(chain)
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static AuthenticationResult toResult(X509Certificate leaf) {
        var subject = CertificateSubject.of(leaf.getSubjectX500Principal());
        if (subject.commonNames().size() > 1) {
            return new AuthenticationResult.Rejected(
                    "client certificate: it has several common names");
        }
        var user = subject.user();
        if (user == null) {
            return new AuthenticationResult.NoCredentials();
        }
        var extra = Map.of(CREDENTIAL_ID, List.of("X509SHA256=" + fingerprint(leaf)));
        return new AuthenticationResult.Authenticated(
                new User(user, "", subject.organizations(), extra));
    }

    private static String fingerprint(X509Certificate leaf) {
        try {
            return HexFormat.of().formatHex(Sha256.of(leaf.getEncoded()));
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
    }
}
