package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.helpers.net.IpAddress;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks whether a certificate on disk is still usable for its profile. */
final class CertificateCheck {

    private static final String SUBJECT_KEY_IDENTIFIER = "2.5.29.14";
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

    /** Kaptan ends both extensions with the SHA-1 hash of the CA's key (RFC 5280, 4.2.1.2). */
    private static final int KEY_HASH_BYTES = 20;

    private CertificateCheck() {}

    /**
     * Returns whether the certificate is signed by the CA, is valid beyond {@code until}, and
     * covers every name of the profile.
     */
    static boolean isUsable(
            X509Certificate certificate,
            CertificateAuthority issuer,
            CertificateProfile profile,
            Instant until) {
        return (namesKeyOf(certificate, issuer) || isSignedBy(certificate, issuer))
                && certificate.getNotAfter().toInstant().isAfter(until)
                && alternativeNames(certificate).containsAll(requiredNames(profile));
    }

    /**
     * Returns whether the certificate's authority key identifier is the CA's. That detects a
     * replaced CA as well as the signature does, whose verification is slow in a new JVM.
     */
    private static boolean namesKeyOf(X509Certificate certificate, CertificateAuthority issuer) {
        byte[] authority = certificate.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
        byte[] subject = issuer.certificate().getExtensionValue(SUBJECT_KEY_IDENTIFIER);
        return authority != null
                && subject != null
                && Math.min(authority.length, subject.length) > KEY_HASH_BYTES
                && Arrays.equals(keyHash(authority), keyHash(subject));
    }

    private static byte[] keyHash(byte[] extension) {
        return Arrays.copyOfRange(extension, extension.length - KEY_HASH_BYTES, extension.length);
    }

    private static boolean isSignedBy(X509Certificate certificate, CertificateAuthority issuer) {
        try {
            certificate.verify(issuer.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Set<String> requiredNames(CertificateProfile profile) {
        var desired = new HashSet<>(profile.dnsNames());
        profile.addresses().forEach(address -> desired.add(IpAddress.canonical(address)));
        return desired;
    }

    private static Set<String> alternativeNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            var found = new HashSet<String>();
            if (names != null) {
                names.forEach(name -> found.add(IpAddress.canonical(String.valueOf(name.get(1)))));
            }
            return found;
        } catch (GeneralSecurityException e) {
            return Set.of();
        }
    }
}
