package dev.kaptan.api.engine.storage.encryption;

import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;

import javax.crypto.SecretKey;

/**
 * Upstream's {@code secretbox} provider (NaCl secretbox). A value consists of a random 24-byte
 * nonce, a Poly1305 tag and the XSalsa20 ciphertext. The storage key is not authenticated.
 */
record SecretboxKey(String prefix, SecretKey key, SecureRandom random) implements EncryptionKey {

    private static final int NONCE = 24;
    private static final int TAG = 16;

    /** The first bytes of the key stream form the Poly1305 key and are not used for encryption. */
    private static final int TAG_KEY = 32;

    @Override
    public byte[] seal(byte[] plain, byte[] context) {
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        return sealedBy(nonce, plain);
    }

    byte[] sealedBy(byte[] nonce, byte[] plain) {
        byte[] sealed = Arrays.copyOf(nonce, NONCE + TAG + plain.length);
        XSalsa20Engine stream = stream(nonce);
        byte[] tagKey = tagKey(stream);
        stream.processBytes(plain, 0, plain.length, sealed, NONCE + TAG);
        System.arraycopy(tag(tagKey, sealed, NONCE + TAG), 0, sealed, NONCE, TAG);
        return sealed;
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException {
        int text = from + NONCE + TAG;
        if (stored.length < text) {
            throw new GeneralSecurityException("the value is too short");
        }
        XSalsa20Engine stream = stream(Arrays.copyOfRange(stored, from, from + NONCE));
        byte[] tag = tag(tagKey(stream), stored, text);
        if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(stored, from + NONCE, text))) {
            throw new GeneralSecurityException("the tag does not match");
        }
        byte[] plain = new byte[stored.length - text];
        stream.processBytes(stored, text, plain.length, plain, 0);
        return plain;
    }

    private XSalsa20Engine stream(byte[] nonce) {
        var stream = new XSalsa20Engine();
        stream.init(true, new ParametersWithIV(new KeyParameter(key.getEncoded()), nonce));
        return stream;
    }

    private static byte[] tagKey(XSalsa20Engine stream) {
        byte[] key = new byte[TAG_KEY];
        stream.processBytes(key, 0, TAG_KEY, key, 0);
        return key;
    }

    private static byte[] tag(byte[] key, byte[] sealed, int from) {
        var mac = new Poly1305();
        mac.init(new KeyParameter(key));
        mac.update(sealed, from, sealed.length - from);
        byte[] tag = new byte[TAG];
        mac.doFinal(tag, 0);
        return tag;
    }
}
