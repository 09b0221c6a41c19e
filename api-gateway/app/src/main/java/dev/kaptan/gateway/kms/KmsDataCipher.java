package dev.kaptan.gateway.kms;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Upstream's AES-GCM scheme for KMS v2. Each encrypted value starts with 32 random bytes and a
 * random nonce. The value's data key is derived from those 32 bytes and the seed with HKDF (RFC
 * 5869).
 */
record KmsDataCipher(SecretKey seed) {

    static final int SEED = 32;

    private static final int INFO = 32;
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    static KmsDataCipher of(byte[] seed) {
        return new KmsDataCipher(new SecretKeySpec(seed, "AES"));
    }

    /** Encrypts a value, with {@code context} as additional authenticated data. */
    byte[] seal(byte[] plain, byte[] context, SecureRandom random) throws GeneralSecurityException {
        byte[] head = new byte[INFO + NONCE];
        random.nextBytes(head);
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, deriveKey(head), head, INFO, context);
        byte[] sealed = Arrays.copyOf(head, head.length + cipher.getOutputSize(plain.length));
        cipher.doFinal(plain, 0, plain.length, sealed, head.length);
        return sealed;
    }

    byte[] open(byte[] sealed, byte[] context) throws GeneralSecurityException {
        requireLength(sealed, INFO + NONCE);
        return cipher(Cipher.DECRYPT_MODE, deriveKey(sealed), sealed, INFO, context)
                .doFinal(sealed, INFO + NONCE, sealed.length - INFO - NONCE);
    }

    /** Decrypts a value in upstream's older format, which uses the seed as the data key. */
    byte[] openLegacy(byte[] sealed, byte[] context) throws GeneralSecurityException {
        requireLength(sealed, NONCE);
        return cipher(Cipher.DECRYPT_MODE, seed, sealed, 0, context)
                .doFinal(sealed, NONCE, sealed.length - NONCE);
    }

    private static void requireLength(byte[] sealed, int minLength)
            throws GeneralSecurityException {
        if (sealed.length <= minLength) {
            throw new GeneralSecurityException("the value is too short");
        }
    }

    private SecretKey deriveKey(byte[] head) throws GeneralSecurityException {
        byte[] info = Arrays.copyOf(head, INFO);
        return KDF.getInstance("HKDF-SHA256")
                .deriveKey("AES", HKDFParameterSpec.expandOnly(seed, info, SEED));
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] head, int nonce, byte[] context)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, head, nonce, NONCE));
        cipher.updateAAD(context);
        return cipher;
    }
}
