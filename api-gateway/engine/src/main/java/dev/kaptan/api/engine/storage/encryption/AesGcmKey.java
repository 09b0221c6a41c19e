package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Upstream's {@code aesgcm} provider. A value is a random 12-byte nonce followed by the ciphertext.
 * One key must not encrypt more than 2^32 values, because a repeated nonce compromises the key.
 */
record AesGcmKey(String prefix, SecretKey key, SecureRandom random) implements EncryptionKey {

    static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    @Override
    public byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        return seal(key, nonce, nonce, plain, context);
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException {
        byte[] nonce = Arrays.copyOfRange(stored, from, from + NONCE);
        return open(key, nonce, stored, from + NONCE, context);
    }

    /** Returns {@code head} followed by the ciphertext. */
    static byte[] seal(SecretKey key, byte[] nonce, byte[] head, byte[] plain, byte[] context)
            throws GeneralSecurityException {
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, nonce, context);
        byte[] sealed = Arrays.copyOf(head, head.length + cipher.getOutputSize(plain.length));
        cipher.doFinal(plain, 0, plain.length, sealed, head.length);
        return sealed;
    }

    static byte[] open(SecretKey key, byte[] nonce, byte[] stored, int from, byte[] context)
            throws GeneralSecurityException {
        return cipher(Cipher.DECRYPT_MODE, key, nonce, context)
                .doFinal(stored, from, stored.length - from);
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce, byte[] context)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(context);
        return cipher;
    }
}
