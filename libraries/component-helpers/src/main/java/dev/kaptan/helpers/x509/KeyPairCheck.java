package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.SubjectKey.Algorithm;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPrivateKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that a private key belongs to a certificate, as Go's {@code tls.X509KeyPair} does. */
public final class KeyPairCheck {
    private static final String KEY = "PRIVATE KEY";
    private static final String UNREADABLE = "failed to parse private key";

    private record PrivatePart(Algorithm algorithm, KeySpec spec) {}

    private KeyPairCheck() {}

    /** Returns Go's error for a certificate chain and a key in PEM, or null if they are a pair. */
    public static @Nullable String problem(String chain, String key) {
        PemBlock leaf = PemBlock.first(chain, PemBlock.CERTIFICATE);
        if (leaf == null) {
            return "tls: " + withoutCertificate(PemBlock.parseAll(chain));
        }
        List<PemBlock> blocks = PemBlock.parseAll(key);
        PemBlock secret = blocks.stream().filter(KeyPairCheck::isKey).findFirst().orElse(null);
        if (secret == null) {
            return "tls: " + withoutKey(blocks);
        }
        try {
            return mismatch(ParsedCertificate.parse(leaf.content()).key(), secret.content());
        } catch (MalformedX509Exception malformed) {
            return malformed.getMessage();
        }
    }

    private static boolean isKey(PemBlock block) {
        return block.type().equals(KEY) || block.type().endsWith(" " + KEY);
    }

    private static String withoutCertificate(List<PemBlock> blocks) {
        if (blocks.isEmpty()) {
            return "failed to find any PEM data in certificate input";
        }
        return blocks.size() == 1 && isKey(blocks.getFirst())
                ? "failed to find certificate PEM data in certificate input, but did find a private"
                        + " key; PEM inputs may have been switched"
                : "failed to find \"CERTIFICATE\" PEM block in certificate input" + skipped(blocks);
    }

    private static String withoutKey(List<PemBlock> blocks) {
        if (blocks.isEmpty()) {
            return "failed to find any PEM data in key input";
        }
        return blocks.size() == 1 && blocks.getFirst().type().equals(PemBlock.CERTIFICATE)
                ? "found a certificate rather than a key in the PEM for the private key"
                : "failed to find PEM block with type ending in \"PRIVATE KEY\" in key input"
                        + skipped(blocks);
    }

    private static String skipped(List<PemBlock> blocks) {
        return " after skipping PEM blocks of the following types: "
                + blocks.stream().map(PemBlock::type).collect(Collectors.joining(" ", "[", "]"));
    }

    private static @Nullable String mismatch(SubjectKey certified, byte[] der) {
        PrivatePart key;
        try {
            key = privatePart(der);
        } catch (MalformedX509Exception malformed) {
            return "tls: " + UNREADABLE;
        }
        if (certified.algorithm() == Algorithm.DSA || certified.algorithm() == Algorithm.UNKNOWN) {
            return "tls: unknown public key algorithm";
        }
        if (certified.algorithm() != key.algorithm) {
            return "tls: private key type does not match public key type";
        }
        return matches(certified, key.spec) ? null : "tls: private key does not match public key";
    }

    /** Reads PKCS #1, PKCS #8 or SEC 1, which differ in the element after their version. */
    private static PrivatePart privatePart(byte[] der) {
        Der key = afterVersion(der);
        if (key.nextIs(Der.INTEGER)) {
            return rsa(key);
        }
        if (key.nextIs(Der.OCTETS)) {
            var scalar = new BigInteger(1, key.next(UNREADABLE).rest());
            var curve = SubjectKey.curve(key.next(Der.CONSTRUCTED, UNREADABLE).oid(UNREADABLE));
            if (curve == null) {
                throw new MalformedX509Exception(UNREADABLE);
            }
            return new PrivatePart(Algorithm.ECDSA, new ECPrivateKeySpec(scalar, curve));
        }
        Der identifier = key.next(Der.SEQUENCE, UNREADABLE);
        Algorithm algorithm = SubjectKey.algorithm(identifier);
        require(algorithm != Algorithm.DSA && algorithm != Algorithm.UNKNOWN, UNREADABLE);
        require(
                algorithm != Algorithm.ECDSA
                        || SubjectKey.curve(identifier.oid(UNREADABLE)) != null,
                UNREADABLE);
        return algorithm == Algorithm.RSA
                ? rsa(afterVersion(key.next(Der.OCTETS, UNREADABLE).rest()))
                : new PrivatePart(algorithm, new PKCS8EncodedKeySpec(der));
    }

    private static Der afterVersion(byte[] der) {
        Der key = new Der(der).next(Der.SEQUENCE, UNREADABLE);
        key.smallInteger(Der.INTEGER, UNREADABLE);
        return key;
    }

    private static PrivatePart rsa(Der key) {
        BigInteger modulus = key.integer(Der.INTEGER, UNREADABLE);
        key.integer(Der.INTEGER, UNREADABLE);
        return new PrivatePart(
                Algorithm.RSA,
                new RSAPrivateKeySpec(modulus, key.integer(Der.INTEGER, UNREADABLE)));
    }

    private static boolean matches(SubjectKey certified, KeySpec key) {
        boolean elliptic = certified.algorithm() == Algorithm.ECDSA;
        try {
            var factory = KeyFactory.getInstance(elliptic ? "EC" : certified.algorithm().name());
            PublicKey shown =
                    factory.generatePublic(
                            new X509EncodedKeySpec(Base64.getDecoder().decode(certified.base64())));
            if (key instanceof RSAPrivateKeySpec rsa) {
                return ((RSAPublicKey) shown).getModulus().equals(rsa.getModulus());
            }
            // The JDK cannot derive the public key of these algorithms.
            var signature = Signature.getInstance(elliptic ? "SHA256withECDSA" : "Ed25519");
            signature.initSign(factory.generatePrivate(key));
            byte[] proof = signature.sign();
            signature.initVerify(shown);
            return signature.verify(proof);
        } catch (GeneralSecurityException unusable) {
            return false;
        }
    }
}
