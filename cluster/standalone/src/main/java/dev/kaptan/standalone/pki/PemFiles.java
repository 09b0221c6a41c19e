package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.X509Certificates;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.service.FileLimit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;

/** Reads the PEM files of a cluster (RFC 7468). */
final class PemFiles {

    private PemFiles() {}

    static X509Certificate readCertificate(Path file) throws IOException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(FileLimit.SETTINGS.readBytes(file)));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no X.509 certificate in PEM form", e);
        }
    }

    static PrivateKey readKey(Path file) throws IOException {
        var block = PemBlock.first(FileLimit.SETTINGS.readString(file), "PRIVATE KEY");
        try {
            var der = block == null ? new byte[0] : block.content();
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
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
