package dev.kaptan.cli.pki;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks whether a certificate on disk is still usable for its profile. */
final class CertificateCheck {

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
        return isSignedBy(certificate, issuer)
                && certificate.getNotAfter().toInstant().isAfter(until)
                && alternativeNames(certificate).containsAll(requiredNames(profile));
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
        desired.addAll(profile.addresses());
        return desired;
    }

    private static Set<String> alternativeNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            var found = new HashSet<String>();
            if (names != null) {
                names.forEach(name -> found.add(String.valueOf(name.get(1))));
            }
            return found;
        } catch (GeneralSecurityException e) {
            return Set.of();
        }
    }
}
