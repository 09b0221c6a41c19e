package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.status.ApiException;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The AES-GCM key that the server shares with an open page ({@code resume.js}). A message is a
 * nonce and the ciphertext. A process that binds the port of a stopped cluster can neither read nor
 * forge one.
 */
record LoginKey(String base64) {

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    static LoginKey generate(RandomGenerator random) {
        var bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        return new LoginKey(Base64.getEncoder().encodeToString(bytes));
    }

    static byte[] nonceOf(byte[] message) {
        return Arrays.copyOf(message, NONCE_BYTES);
    }

    /**
     * Decrypts a request.
     *
     * @throws ApiException 401 if it was not made with this key
     */
    byte[] open(byte[] request) {
        if (request.length < NONCE_BYTES + TAG_BYTES) {
            throw ApiException.unauthorized();
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, nonceOf(request))
                    .doFinal(request, NONCE_BYTES, request.length - NONCE_BYTES);
        } catch (AEADBadTagException e) {
            throw ApiException.unauthorized();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Encrypts a response, which is valid for this request only. */
    byte[] seal(byte[] response, byte[] request, RandomGenerator random) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var cipher = cipher(Cipher.ENCRYPT_MODE, nonce);
            cipher.updateAAD(nonceOf(request));
            var sealed = cipher.doFinal(response);
            return ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(Base64.getDecoder().decode(base64), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        return cipher;
    }
}
