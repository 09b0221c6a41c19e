package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;

/**
 * Upstream's {@code aescbc} provider. A value is a random 16-byte initialization vector followed by
 * the ciphertext. It does not detect tampering, so it is meant only for stores that already use it.
 */
record AesCbcKey(String prefix, SecretKey key, SecureRandom random) implements EncryptionKey {

    private static final int BLOCK = 16;

    @Override
    public byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException {
        byte[] vector = new byte[BLOCK];
        random.nextBytes(vector);
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, vector);
        byte[] sealed = Arrays.copyOf(vector, BLOCK + cipher.getOutputSize(plain.length));
        cipher.doFinal(plain, 0, plain.length, sealed, BLOCK);
        return sealed;
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException {
        return cipher(Cipher.DECRYPT_MODE, Arrays.copyOfRange(stored, from, from + BLOCK))
                .doFinal(stored, from + BLOCK, stored.length - from - BLOCK);
    }

    private Cipher cipher(int mode, byte[] vector) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(mode, key, new IvParameterSpec(vector));
        return cipher;
    }
}
