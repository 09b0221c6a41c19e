package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.X509Certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** Reads and encodes PEM files (RFC 7468). */
final class PemFiles {

    private PemFiles() {}

    static X509Certificate readCertificate(Path file) throws IOException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(Files.readAllBytes(file)));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no X.509 certificate in PEM form", e);
        }
    }

    static PrivateKey readKey(Path file) throws IOException {
        var base64 = Files.readString(file).replaceAll("-----[A-Z ]+-----", "").strip();
        try {
            var der = Base64.getMimeDecoder().decode(base64);
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " contains no EC private key in PKCS#8 PEM form", e);
        }
    }

    /** Reads a private key and computes its public key. */
    static KeyPair readKeyPair(Path file) throws IOException {
        var key = readKey(file);
        try {
            return new KeyPair(X509Certificates.publicKeyOf((ECPrivateKey) key), key);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no P-256 key", e);
        }
    }
}
