package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Sha256;
import dev.kaptan.service.certificate.CertificateSubject;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.X509TrustManager;

/**
 * Authenticates X.509 client certificates: the common name is the user, and the organizations are
 * the groups. The TLS handshake itself accepts any certificate.
 */
public final class ClientCertificateVerifier implements CertificateAuthenticator {

    private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";

    /**
     * The cache is cleared above this size, so that short-lived certificates cannot fill the heap.
     */
    private static final int MAX_CACHED = 10_000;

    private final Clock clock;
    private final X509TrustManager trust;
    private final Map<X509Certificate, CachedVerification> verified = new ConcurrentHashMap<>();

    /** The result of verifying a chain, and when it expires. */
    private record CachedVerification(@Nullable AuthenticatedUser result, Instant until) {}

    /**
     * @param trust trusts the client CAs, and must not change
     */
    public ClientCertificateVerifier(X509TrustManager trust, Clock clock) {
        this.trust = trust;
        this.clock = clock;
    }

    @Override
    public @Nullable AuthenticatedUser authenticate(List<X509Certificate> certificates)
            throws CertificateException {
        var known = verified.get(certificates.getFirst());
        if (known != null && clock.instant().isBefore(known.until)) {
            return known.result;
        }
        var chain = certificates.toArray(X509Certificate[]::new);
        trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        var until = earliestExpiry(chain);
        var result = toResult(chain[0], until);
        if (verified.size() >= MAX_CACHED) {
            verified.clear();
        }
        verified.put(chain[0], new CachedVerification(result, until));
        return result;
    }

    private static Instant earliestExpiry(X509Certificate[] chain) {
        return Arrays.stream(chain)
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static String uid(X509Certificate leaf) throws CertificateException {
        var uids = CertificateSubject.uids(leaf.getSubjectX500Principal());
        if (uids.size() > 1 || uids.contains("")) {
            throw new CertificateException("it has several UIDs, or an empty one");
        }
        return uids.isEmpty() ? "" : uids.getFirst();
    }

    private static @Nullable AuthenticatedUser toResult(X509Certificate leaf, Instant until)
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
        var user = new User(name, uid(leaf), subject.organizations(), extra);
        return new AuthenticatedUser(user.authenticated(), until);
    }
}
