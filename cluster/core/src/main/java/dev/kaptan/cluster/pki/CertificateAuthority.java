package dev.kaptan.cluster.pki;

import dev.kaptan.cluster.pki.CertificateProfile.KeyType;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;

/** A certificate authority: its certificate and its EC P-256 signing key. */
public record CertificateAuthority(X509Certificate certificate, PrivateKey key) {

    public static final Duration CA_VALIDITY = Duration.ofDays(3650);
    public static final Duration LEAF_VALIDITY = Duration.ofDays(365);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** A certificate with its private key. */
    public record IssuedCertificate(X509Certificate certificate, PrivateKey key) {}

    public IssuedCertificate issue(CertificateProfile profile, Instant now) {
        return issue(profile, newKeyPair(profile.keyType()), now);
    }

    /** Certifies an existing key pair. */
    public IssuedCertificate issue(CertificateProfile profile, KeyPair pair, Instant now) {
        return new IssuedCertificate(
                X509Certificates.signedBy(this, profile, pair, now), pair.getPrivate());
    }

    public static KeyPair newKeyPair(KeyType type) {
        try {
            var generator = KeyPairGenerator.getInstance(type.name());
            switch (type) {
                case EC -> generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
                case RSA -> generator.initialize(2048, RANDOM);
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot generate " + type + " keys", e);
        }
    }

    /** Generates the key pair of a CA, or the one that signs service account tokens. */
    public static KeyPair signingKey() {
        return newKeyPair(KeyType.EC);
    }
}
