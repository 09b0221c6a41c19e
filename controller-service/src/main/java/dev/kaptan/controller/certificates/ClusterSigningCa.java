package dev.kaptan.controller.certificates;

import org.springframework.boot.ssl.pem.PemContent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;

/**
 * The cluster's certificate authority for CertificateSigningRequests.
 *
 * @param maxDuration the validity of certificates that do not request a shorter one
 */
public record ClusterSigningCa(
        X509Certificate certificate, PrivateKey key, Duration maxDuration, SecureRandom random) {

    /**
     * Reads a CA.
     *
     * @param certificate the PEM file of the certificate
     * @param key the PEM file of its private key
     * @throws IOException naming the unusable file
     */
    public static ClusterSigningCa read(
            Path certificate, Path key, Duration maxDuration, SecureRandom random)
            throws IOException {
        var authority =
                new ClusterSigningCa(certificate(certificate), key(key), maxDuration, random);
        if (!authority.keyMatchesCertificate()) {
            throw new IOException(key + " is not the key of " + certificate);
        }
        return authority;
    }

    private static X509Certificate certificate(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(in);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no certificate in PEM form", e);
        }
    }

    private static PrivateKey key(Path file) throws IOException {
        var problem = file + " contains no private key in PEM form";
        try {
            var key = PemContent.load(file).getPrivateKey();
            if (key == null) {
                throw new IOException(problem);
            }
            return key;
        } catch (IllegalStateException e) {
            throw new IOException(problem, e);
        }
    }

    private boolean keyMatchesCertificate() {
        try {
            var signature = Signature.getInstance(signatureAlgorithm());
            signature.initSign(key);
            signature.update(certificate.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException differentKinds) {
            return false;
        }
    }

    String signatureAlgorithm() {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
    }
}
