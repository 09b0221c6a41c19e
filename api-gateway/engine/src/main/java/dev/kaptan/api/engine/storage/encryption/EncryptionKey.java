package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;

/**
 * One key of a provider, or all those of a plug-in. The context, which is the object's place in the
 * store, is authenticated where the cipher can: a value that was copied to another place cannot be
 * read there.
 */
public interface EncryptionKey {

    /** What its values begin with, for example {@code k8s:enc:aesgcm:v1:key1:}. */
    String prefix();

    /** Encrypts without the prefix. */
    byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException;

    /**
     * @param from where the ciphertext begins, behind the prefix
     * @throws GeneralSecurityException where it was changed, or made with another key
     */
    byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException;

    /**
     * Whether a value that it opens would be written otherwise today.
     *
     * @throws GeneralSecurityException where it is none of its values
     */
    default boolean isStale(byte[] stored, int from) throws GeneralSecurityException {
        return false;
    }

    /** Whether something outside of this server keeps it. */
    default boolean isPlugin() {
        return false;
    }

    /** Why a plug-in cannot be used now; empty where all is well. */
    default String failure() {
        return "";
    }

    /** Whether a plug-in could not be used when it was last asked. Asks nobody. */
    default boolean wasIll() {
        return false;
    }
}
