package dev.kaptan.standalone.join;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Sha256;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.regex.Pattern;

/**
 * The hash of a CA's public key, which kubeadm calls {@code discovery-token-ca-cert-hash}: SHA-256
 * of its SubjectPublicKeyInfo (RFC 7469, section 2.4).
 *
 * @param text {@code sha256:} and 64 hexadecimal digits
 */
public record CaCertHash(String text) {

    private static final Pattern FORMAT = Pattern.compile("sha256:[0-9a-f]{64}");

    public CaCertHash {
        if (!FORMAT.matcher(text).matches()) {
            throw new UserException(
                    "--discovery-token-ca-cert-hash must be sha256: followed by 64 hex digits, as"
                            + " printed by kaptan token create, not '"
                            + text
                            + "'");
        }
    }

    /**
     * Computes the hash of a certificate.
     *
     * @param pem the certificate
     * @throws UserException if it is not a certificate
     */
    public static CaCertHash of(String pem) {
        try {
            return new CaCertHash(
                    "sha256:" + Sha256.hex(certificate(pem).getPublicKey().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new UserException("not a valid certificate", e);
        }
    }

    private static X509Certificate certificate(String pem) throws GeneralSecurityException {
        var bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes);
    }
}
