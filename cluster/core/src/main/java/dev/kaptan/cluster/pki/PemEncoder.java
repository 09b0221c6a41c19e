package dev.kaptan.cluster.pki;

import dev.kaptan.helpers.PemBlock;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;

/** Encodes keys and certificates as PEM. */
public final class PemEncoder {

    private PemEncoder() {}

    public static String of(X509Certificate certificate) {
        try {
            return PemBlock.of(PemBlock.CERTIFICATE, certificate.getEncoded()).text();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a newly created certificate", e);
        }
    }

    public static String of(PrivateKey key) {
        return PemBlock.of("PRIVATE KEY", key.getEncoded()).text();
    }

    public static String of(PublicKey key) {
        return PemBlock.of("PUBLIC KEY", key.getEncoded()).text();
    }
}
