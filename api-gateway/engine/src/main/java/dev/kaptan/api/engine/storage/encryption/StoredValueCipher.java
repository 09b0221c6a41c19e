package dev.kaptan.api.engine.storage.encryption;

import java.util.List;

/** Decrypts and encrypts the values of a store that no API server is using. */
public final class StoredValueCipher {
    /** Has no key. */
    public static final StoredValueCipher NONE =
            new StoredValueCipher(List.of(), EncryptionProviderChain.NONE);

    private final EncryptionProviderChain all;
    private final EncryptionProviderChain secrets;

    private StoredValueCipher(List<EncryptionKey> keys, EncryptionProviderChain secrets) {
        this.all = new EncryptionProviderChain(null, keys, true);
        this.secrets = secrets;
    }

    /**
     * Returns the cipher with all keys of an EncryptionConfiguration.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static StoredValueCipher of(byte[] yaml, KmsKeyFactory plugins) {
        var rules = EncryptionConfigParser.parse(yaml, plugins);
        return new StoredValueCipher(
                rules.resources().values().stream()
                        .flatMap(each -> each.keys().stream())
                        .distinct()
                        .toList(),
                rules.of("secrets"));
    }

    /** Returns the cipher with one key of 32 bytes. */
    public static StoredValueCipher ofKey(String name, byte[] secret) {
        var key = AesGcmHkdfKey.of(name, secret);
        return new StoredValueCipher(
                List.of(key), new EncryptionProviderChain(key, List.of(key), true));
    }

    /**
     * Returns the plaintext of a value, which need not be encrypted.
     *
     * @throws StoreException if no key decrypts it
     */
    public byte[] open(String storageKey, byte[] stored) {
        return all.open(storageKey, stored);
    }

    /** Encrypts a value with the key for new Secrets, if there is one. */
    public byte[] seal(String storageKey, byte[] plain) {
        return secrets.seal(storageKey, plain);
    }

    /** Encrypts a new value in the same way as the stored one. */
    public byte[] reseal(String storageKey, byte[] stored, byte[] plain) {
        if (!EncryptionProviderChain.isEncrypted(stored)) {
            return plain;
        }
        var key =
                all.keys().stream()
                        .filter(each ->
                                new EncryptionProviderChain(null, List.of(each), false)
                                        .canDecrypt(stored))
                        .findFirst()
                        .orElseThrow();
        return new EncryptionProviderChain(key, List.of(key), false).seal(storageKey, plain);
    }
}
