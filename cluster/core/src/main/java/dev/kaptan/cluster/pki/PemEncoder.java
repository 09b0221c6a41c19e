package dev.kaptan.cluster.pki;

import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** Encodes keys and certificates as PEM. */
public final class PemEncoder {

    private static final Base64.Encoder LINES =
            Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));

    private PemEncoder() {}

    public static String encode(String type, byte[] der) {
        return "-----BEGIN "
                + type
                + "-----\n"
                + LINES.encodeToString(der)
                + "\n-----END "
                + type
                + "-----\n";
    }

    public static String of(X509Certificate certificate) {
        try {
            return encode("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a newly created certificate", e);
        }
    }

    public static String of(PrivateKey key) {
        return encode("PRIVATE KEY", key.getEncoded());
    }

    public static String of(PublicKey key) {
        return encode("PUBLIC KEY", key.getEncoded());
    }
}
