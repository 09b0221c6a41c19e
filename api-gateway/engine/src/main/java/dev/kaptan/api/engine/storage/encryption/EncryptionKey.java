package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;

/**
 * One key of a provider, or all keys of a KMS plugin. The {@code context} argument is the object's
 * storage key. Ciphers that support it authenticate the context, so a value copied to another
 * storage key cannot be decrypted.
 */
public interface EncryptionKey {

    /** Returns the prefix of this key's values, for example {@code k8s:enc:aesgcm:v1:key1:}. */
    String prefix();

    /** Encrypts a value; the result does not include the prefix. */
    byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException;

    /**
     * Decrypts a value.
     *
     * @param from the offset of the ciphertext, after the prefix
     * @throws GeneralSecurityException if the value was tampered with or encrypted with another key
     */
    byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException;

    /**
     * Returns whether a value encrypted with this key needs re-encryption.
     *
     * @throws GeneralSecurityException if the value was not encrypted with this key
     */
    default boolean isStale(byte[] stored, int from) throws GeneralSecurityException {
        return false;
    }

    /** Returns whether a KMS plugin holds the key. */
    default boolean isPlugin() {
        return false;
    }

    /** Returns why the KMS plugin is currently unusable, or an empty string if it is healthy. */
    default String failure() {
        return "";
    }

    /** Returns whether the last call to the KMS plugin failed. Does not call the plugin. */
    default boolean wasUnhealthy() {
        return false;
    }
}
