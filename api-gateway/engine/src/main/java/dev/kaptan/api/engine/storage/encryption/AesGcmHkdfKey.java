package dev.kaptan.api.engine.storage.encryption;

import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * Kaptan's own {@code aesgcmhkdf} provider. Each write derives a new data key and nonce from the
 * configured key and 32 random bytes (HKDF, RFC 5869), like upstream's KMS v2 (KEP-3299). A key can
 * therefore encrypt any number of values.
 */
record AesGcmHkdfKey(String prefix, SecretKey key, SecureRandom random) implements EncryptionKey {

    static final int KEY = 32;
    private static final int SALT = 32;

    static AesGcmHkdfKey of(String name, byte[] secret) {
        return new AesGcmHkdfKey(
                EncryptionProviderChain.ENCRYPTED_PREFIX
                        + EncryptionProvider.DERIVING
                        + ":v1:"
                        + name
                        + ":",
                new SecretKeySpec(secret, "AES"),
                new SecureRandom());
    }

    @Override
    public byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException {
        byte[] salt = new byte[SALT];
        random.nextBytes(salt);
        byte[] derived = derive(salt);
        return AesGcmKey.seal(dataKey(derived), nonce(derived), salt, plain, context);
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException {
        byte[] derived = derive(Arrays.copyOfRange(stored, from, from + SALT));
        return AesGcmKey.open(dataKey(derived), nonce(derived), stored, from + SALT, context);
    }

    private byte[] derive(byte[] salt) {
        var expansion = new HKDFBytesGenerator(SHA256Digest.newInstance());
        expansion.init(HKDFParameters.skipExtractParameters(key.getEncoded(), salt));
        byte[] derived = new byte[KEY + AesGcmKey.NONCE];
        expansion.generateBytes(derived, 0, derived.length);
        return derived;
    }

    private static SecretKey dataKey(byte[] derived) {
        return new SecretKeySpec(derived, 0, KEY, "AES");
    }

    private static byte[] nonce(byte[] derived) {
        return Arrays.copyOfRange(derived, KEY, derived.length);
    }
}
