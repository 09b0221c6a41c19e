package dev.kaptan.gateway.security;

import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.gateway.tls.TlsContexts;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Sha256;
import dev.kaptan.service.certificate.CertificateSubject;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import javax.net.ssl.X509TrustManager;

/**
 * Authenticates X.509 client certificates: the common name is the user, and the organizations are
 * the groups. The TLS handshake itself accepts any certificate.
 */
final class X509AuthenticationProvider implements AuthenticationProvider {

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
    private record CachedVerification(@Nullable Authentication result, Instant until) {}

    /** Creates a provider. {@code authorities} must return a new list when the CAs change. */
    X509AuthenticationProvider(Supplier<List<X509Certificate>> authorities, Clock clock) {
        this.clock = clock;
        this.trust = new DerivedValue<>(authorities, TrustState::in);
    }

    /** Returns the request's unverified certificate chain, if it has one. */
    static @Nullable Authentication credentials(HttpServletRequest request) {
        return request.getAttribute(CHAIN) instanceof X509Certificate[] chain && chain.length > 0
                ? new PreAuthenticatedAuthenticationToken(chain[0].getSubjectX500Principal(), chain)
                : null;
    }

    @Override
    public boolean supports(Class<?> credentials) {
        return credentials == PreAuthenticatedAuthenticationToken.class;
    }

    /** Verifies a certificate chain. Returns null if it is valid but names no user. */
    @Override
    public @Nullable Authentication authenticate(Authentication credentials) {
        try {
            var chain = (X509Certificate[]) Objects.requireNonNull(credentials.getCredentials());
            return verify(chain).result();
        } catch (CertificateException e) {
            throw new RejectedCredentialsException("client certificate: " + e.getMessage());
        }
    }

    private CachedVerification verify(X509Certificate[] chain) throws CertificateException {
        TrustState now = trust.get();
        var known = now.verified().get(chain[0]);
        if (known != null && clock.instant().isBefore(known.until)) {
            return known;
        }
        now.manager().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        var until = earliestExpiry(chain);
        var result = new CachedVerification(toResult(chain[0], until), until);
        if (now.verified().size() >= MAX_CACHED) {
            now.verified().clear();
        }
        now.verified().put(chain[0], result);
        return result;
    }

    private static Instant earliestExpiry(X509Certificate[] chain) {
        return Arrays.stream(chain)
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static @Nullable Authentication toResult(X509Certificate leaf, Instant until)
            throws CertificateException {
        var subject = CertificateSubject.of(leaf.getSubjectX500Principal());
        if (subject.commonNames().size() > 1) {
            throw new CertificateException("it has several common names");
        }
        var name = subject.user();
        if (name == null) {
            return null;
        }
        var fingerprint = HexFormat.of().formatHex(Sha256.of(leaf.getEncoded()));
        var extra = Map.of(CREDENTIAL_ID, List.of("X509SHA256=" + fingerprint));
        var user = new User(name, "", subject.organizations(), extra);
        return new UserAuthenticationToken(user.authenticated(), until);
    }
}
