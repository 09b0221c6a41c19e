package dev.kaptan.gateway.tls;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.RootCause;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/** Reads keys, certificates and client contexts from PEM files. Every error names the file. */
public final class PemFiles {

    private PemFiles() {}

    /** Reads a certificate chain and its key. */
    public static SingleCertificateKeyManager identity(Path certificate, Path key) {
        return new SingleCertificateKeyManager(certificates(certificate), privateKey(key));
    }

    /** Parses a certificate chain and its key from user-supplied PEM text. */
    public static SingleCertificateKeyManager identity(String certificates, String key) {
        return new SingleCertificateKeyManager(certificates(certificates), privateKey(key));
    }

    /**
     * Like {@link #identity(Path, Path)}, but verifies that the key matches the certificate,
     * because a rotation may have replaced only one of the files so far.
     *
     * @throws UserException if they do not match
     */
    public static SingleCertificateKeyManager matchingIdentity(Path certificate, Path key) {
        var identity = identity(certificate, key);
        if (!identity.keyMatchesCertificate()) {
            throw new UserException(
                    "the key in " + key + " does not match the certificate in " + certificate);
        }
        return identity;
    }

    /** Creates a client context that presents a certificate and trusts {@code authorities}. */
    public static SSLContext clientContext(Path certificate, Path key, Path authorities) {
        return TlsContexts.client(
                identity(certificate, key), TlsContexts.trustManager(certificates(authorities)));
    }

    /**
     * Creates a client context without a client certificate.
     *
     * @param authorities PEM certificates, or empty for the system's CAs
     * @param server adds further checks of the server's certificate
     * @throws UserException if the CAs cannot be parsed
     */
    public static SSLContext trusting(
            String authorities, UnaryOperator<X509ExtendedTrustManager> server) {
        return trusting(null, authorities, server);
    }

    /** Like {@link #trusting(String, UnaryOperator)}, with an optional client certificate. */
    public static SSLContext trusting(
            @Nullable SingleCertificateKeyManager identity,
            String authorities,
            UnaryOperator<X509ExtendedTrustManager> server) {
        return TlsContexts.client(
                identity,
                server.apply(
                        TlsContexts.trustManager(
                                authorities.isBlank() ? null : certificates(authorities))));
    }

    public static List<X509Certificate> certificates(Path file) {
        try {
            var found = PemContent.load(file).getCertificates();
            if (found == null || found.isEmpty()) {
                throw new UserException("no certificate in " + file);
            }
            return found;
        } catch (IOException | IllegalStateException e) {
            throw unreadable("cannot read the certificates in " + file, e);
        }
    }

    /** Parses certificates from user-supplied PEM text. */
    static List<X509Certificate> certificates(String pem) {
        try {
            var found = PemContent.of(pem).getCertificates();
            if (found == null || found.isEmpty()) {
                throw new UserException("the text has no certificate");
            }
            return found;
        } catch (IllegalStateException e) {
            throw unreadable("the certificates cannot be read", e);
        }
    }

    /** The message ends with that of the root cause, so that a failed start shows all of it. */
    private static UserException unreadable(String what, Exception cause) {
        return new UserException(what + ": " + RootCause.message(cause), cause);
    }

    public static PrivateKey privateKey(Path file) {
        try {
            var found = PemContent.load(file).getPrivateKey();
            if (found == null) {
                throw new UserException("no private key in " + file);
            }
            return found;
        } catch (IOException | IllegalStateException e) {
            throw unreadable("cannot read the private key in " + file, e);
        }
    }

    /** Parses a private key from user-supplied PEM text. */
    static PrivateKey privateKey(String pem) {
        try {
            var found = PemContent.of(pem).getPrivateKey();
            if (found == null) {
                throw new UserException("the text has no private key");
            }
            return found;
        } catch (IllegalStateException e) {
            throw new UserException("the private key cannot be read", e);
        }
    }

    /** Reads an EC or RSA key in {@code BEGIN PUBLIC KEY} format. */
    public static PublicKey publicKey(Path file) {
        var block = PemBlock.first(readFile(file), "PUBLIC KEY");
        if (block == null) {
            throw new UserException("no public key in " + file);
        }
        var spec = new X509EncodedKeySpec(block.content());
        for (var algorithm : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePublic(spec);
            } catch (InvalidKeySpecException e) {
                continue;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
        throw new UserException("the public key in " + file + " is neither EC nor RSA");
    }

    private static String readFile(Path file) {
        try {
            return FileLimit.SETTINGS.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
