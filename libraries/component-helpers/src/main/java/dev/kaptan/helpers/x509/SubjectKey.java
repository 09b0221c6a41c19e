package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/**
 * The public key of a certificate or request (RFC 5280, 4.1.2.7).
 *
 * @param bits the size of an RSA modulus or of a curve, and otherwise 0
 * @param base64 the encoded SubjectPublicKeyInfo
 */
public record SubjectKey(Algorithm algorithm, int bits, String base64) {
    /** The algorithms that Go knows. */
    public enum Algorithm {
        RSA,
        ECDSA,
        ED25519,
        DSA,
        UNKNOWN
    }

    private static final Map<String, Algorithm> ALGORITHMS =
            Map.of(
                    "2a864886f70d010101", Algorithm.RSA,
                    "2a8648ce3d0201", Algorithm.ECDSA,
                    "2b6570", Algorithm.ED25519,
                    "2a8648ce380401", Algorithm.DSA);

    private static final Map<String, String> CURVES =
            Map.of(
                    "2b81040021", "secp224r1",
                    "2a8648ce3d030107", "secp256r1",
                    "2b81040022", "secp384r1",
                    "2b81040023", "secp521r1");

    private static final byte[] NULL = {5, 0};
    private static final int ED25519_BYTES = 32;
    private static final int UNCOMPRESSED = 4;

    static SubjectKey read(Der parent) {
        Der info = parent.next(Der.SEQUENCE, "malformed spki");
        Der identifier = info.next(Der.SEQUENCE, "malformed public key algorithm identifier");
        Algorithm algorithm = algorithm(identifier);
        byte[] key = info.bits("malformed subjectPublicKey");
        int bits =
                switch (algorithm) {
                    case RSA -> rsa(identifier, key);
                    case ECDSA -> ecdsa(identifier, key);
                    case ED25519 -> ed25519(identifier, key);
                    case DSA, UNKNOWN -> 0;
                };
        return new SubjectKey(algorithm, bits, Base64.getEncoder().encodeToString(info.encoded()));
    }

    static Algorithm algorithm(Der identifier) {
        return ALGORITHMS.getOrDefault(identifier.algorithm(), Algorithm.UNKNOWN);
    }

    /** Returns the curve with this identifier, or null if Go does not have it. */
    static @Nullable ECParameterSpec curve(String oid) {
        if (!CURVES.containsKey(oid)) {
            return null;
        }
        try {
            var parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(CURVES.get(oid)));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK lacks the curve " + CURVES.get(oid), e);
        }
    }

    private static int rsa(Der parameters, byte[] key) {
        require(Arrays.equals(parameters.rest(), NULL), "RSA key missing NULL parameters");
        Der numbers = new Der(key).next(Der.SEQUENCE, "invalid RSA public key");
        BigInteger modulus = numbers.integer(Der.INTEGER, "invalid RSA modulus");
        long exponent = numbers.smallInteger(Der.INTEGER, "invalid RSA public exponent");
        require(modulus.signum() > 0, "RSA modulus is not a positive number");
        require(exponent > 0, "RSA public exponent is not a positive number");
        return modulus.bitLength();
    }

    private static int ecdsa(Der parameters, byte[] point) {
        ECParameterSpec named = curve(parameters.oid("invalid ECDSA parameters"));
        if (named == null) {
            throw new MalformedX509Exception("unsupported elliptic curve");
        }
        var curve = named.getCurve();
        BigInteger prime = ((ECFieldFp) curve.getField()).getP();
        int size = Math.ceilDiv(prime.bitLength(), Byte.SIZE);
        require(
                point.length == 1 + 2 * size && point[0] == UNCOMPRESSED,
                "invalid uncompressed public key");
        var x = new BigInteger(1, point, 1, size);
        var y = new BigInteger(1, point, 1 + size, size);
        BigInteger square = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        require(
                x.max(y).compareTo(prime) < 0 && y.pow(2).subtract(square).mod(prime).signum() == 0,
                "point not on curve");
        return prime.bitLength();
    }

    private static int ed25519(Der parameters, byte[] key) {
        require(!parameters.hasNext(), "Ed25519 key encoded with illegal parameters");
        require(key.length == ED25519_BYTES, "wrong Ed25519 public key size");
        return 0;
    }
}
