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
 * Upstream's AES-GCM of KMS v2. A value begins with 32 random bytes, by which its data key is
 * derived from the seed (HKDF, RFC 5869), and a random nonce.
 */
record KmsDataCipher(SecretKey seed) {

    static final int SEED = 32;

    private static final int INFO = 32;
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    static KmsDataCipher of(byte[] seed) {
        return new KmsDataCipher(new SecretKeySpec(seed, "AES"));
    }

    /**
     * @param context is authenticated with the value
     */
    byte[] seal(byte[] plain, byte[] context, SecureRandom random) throws GeneralSecurityException {
        byte[] head = new byte[INFO + NONCE];
        random.nextBytes(head);
        Cipher cipher = cipher(Cipher.ENCRYPT_MODE, derived(head), head, INFO, context);
        byte[] sealed = Arrays.copyOf(head, head.length + cipher.getOutputSize(plain.length));
        cipher.doFinal(plain, 0, plain.length, sealed, head.length);
        return sealed;
    }

    byte[] open(byte[] sealed, byte[] context) throws GeneralSecurityException {
        requireLength(sealed, INFO + NONCE);
        return cipher(Cipher.DECRYPT_MODE, derived(sealed), sealed, INFO, context)
                .doFinal(sealed, INFO + NONCE, sealed.length - INFO - NONCE);
    }

    /** Opens what upstream wrote before it had seeds: the seed is the data key. */
    byte[] openDirectly(byte[] sealed, byte[] context) throws GeneralSecurityException {
        requireLength(sealed, NONCE);
        return cipher(Cipher.DECRYPT_MODE, seed, sealed, 0, context)
                .doFinal(sealed, NONCE, sealed.length - NONCE);
    }

    private static void requireLength(byte[] sealed, int shortest) throws GeneralSecurityException {
        if (sealed.length <= shortest) {
            throw new GeneralSecurityException("the value is too short");
        }
    }

    private SecretKey derived(byte[] head) throws GeneralSecurityException {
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
