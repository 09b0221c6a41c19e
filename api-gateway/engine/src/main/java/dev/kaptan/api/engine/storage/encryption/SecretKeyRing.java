package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.service.Sha256;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Encrypts Secrets with keys that an application provides. A key is named by its hash, so a value
 * tells which key it needs. Unencrypted values are always readable.
 */
public final class SecretKeyRing implements ValueTransformer {

    /** The resource that is encrypted. */
    public static final String SECRETS = "secrets";

    private static final int NAME_LENGTH = 16;

    private final EncryptionProviderChain secrets;

    /**
     * @param keys each 32 bytes in base64; all of them decrypt
     * @param encrypt whether the first key encrypts writes
     * @throws IllegalArgumentException if a key is invalid; the message does not contain it
     */
    public SecretKeyRing(List<String> keys, boolean encrypt) {
        var all = new ArrayList<EncryptionKey>();
        for (var key : keys) {
            var secret =
                    EncryptionProvider.secret(
                            key.strip(), EncryptionProvider.DERIVING, "key " + (all.size() + 1));
            var name = Sha256.hex(Base64.getEncoder().encodeToString(secret.getEncoded()));
            all.add(AesGcmHkdfKey.of(name.substring(0, NAME_LENGTH), secret.getEncoded()));
        }
        secrets = new EncryptionProviderChain(encrypt ? all.getFirst() : null, all, true);
    }

    /** Returns whether a stored value is unencrypted, or names one of these keys. */
    public boolean hasKeyOf(byte[] stored) {
        return secrets.canDecrypt(stored);
    }

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        return chainOf(resource).seal(key, plain);
    }

    @Override
    public byte[] open(String resource, String key, byte[] stored) {
        return chainOf(resource).open(key, stored);
    }

    @Override
    public boolean isStale(String resource, String key, byte[] stored) {
        return chainOf(resource).isStale(key, stored);
    }

    private EncryptionProviderChain chainOf(String resource) {
        return resource.equals(SECRETS) ? secrets : EncryptionProviderChain.NONE;
    }
}
