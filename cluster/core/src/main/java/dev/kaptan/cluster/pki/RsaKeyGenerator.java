package dev.kaptan.cluster.pki;

import static java.math.BigInteger.ONE;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;

/**
 * Generates 2048-bit RSA keys (RFC 8017, section 3) from {@link BigInteger#nextProbablePrime}.
 *
 * <p>The JDK's generator runs a Miller-Rabin test on every candidate, whereas that method sieves
 * them first. Without an optimizing compiler, as in a new JVM or the native executable, the
 * difference is about half of a cluster's first start.
 */
final class RsaKeyGenerator {

    private static final int PRIME_BITS = 1024;
    private static final BigInteger E = RSAKeyGenParameterSpec.F4;

    private RsaKeyGenerator() {}

    static KeyPair generate(SecureRandom random) throws GeneralSecurityException {
        var p = prime(random);
        var q = prime(random);
        var d = E.modInverse(lcm(p.subtract(ONE), q.subtract(ONE)));
        // The conditions of FIPS 186-5, appendix A.1.1. A working random source always meets them.
        if (p.subtract(q).abs().bitLength() <= PRIME_BITS - 100 || d.bitLength() <= PRIME_BITS) {
            throw new GeneralSecurityException("the random source has produced a weak RSA key");
        }
        var n = p.multiply(q);
        var keys = KeyFactory.getInstance("RSA");
        return new KeyPair(
                keys.generatePublic(new RSAPublicKeySpec(n, E)),
                keys.generatePrivate(
                        new RSAPrivateCrtKeySpec(
                                n,
                                E,
                                d,
                                p,
                                q,
                                d.mod(p.subtract(ONE)),
                                d.mod(q.subtract(ONE)),
                                q.modInverse(p))));
    }

    /** With the two highest bits set, the product of two primes has the full length. */
    private static BigInteger prime(SecureRandom random) {
        while (true) {
            var prime =
                    new BigInteger(PRIME_BITS, random)
                            .setBit(PRIME_BITS - 1)
                            .setBit(PRIME_BITS - 2)
                            .nextProbablePrime();
            if (prime.bitLength() == PRIME_BITS && !prime.mod(E).equals(ONE)) {
                return prime;
            }
        }
    }

    private static BigInteger lcm(BigInteger a, BigInteger b) {
        return a.divide(a.gcd(b)).multiply(b);
    }
}
