package dev.kaptan.api.engine.storage.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.GeneralSecurityException;
import java.util.List;

/**
 * The ordered encryption keys of a set of resources.
 *
 * @param writer the key that encrypts writes; null to store plaintext
 * @param keys the keys that decrypt reads, including {@code writer}
 * @param readsPlain whether plaintext values are accepted on read, as with the {@code identity}
 *     provider
 */
record EncryptionProviderChain(
        @Nullable EncryptionKey writer, List<EncryptionKey> keys, boolean readsPlain) {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionProviderChain.class);

    /** The plaintext chain, for resources that no rule covers. */
    static final EncryptionProviderChain NONE = new EncryptionProviderChain(null, List.of(), true);

    /** The prefix of every encrypted value, regardless of the provider. */
    static final String ENCRYPTED_PREFIX = "k8s:enc:";

    private static final int MAX_PREFIX_LENGTH = 256;

    EncryptionProviderChain {
        keys = List.copyOf(keys);
    }

    byte[] seal(String storageKey, byte[] plain) {
        if (writer == null) {
            return plain;
        }
        try {
            byte[] sealed = writer.seal(plain, storageKey.getBytes(UTF_8));
            byte[] prefix = writer.prefix().getBytes(US_ASCII);
            byte[] value = new byte[prefix.length + sealed.length];
            System.arraycopy(prefix, 0, value, 0, prefix.length);
            System.arraycopy(sealed, 0, value, prefix.length, sealed.length);
            return value;
        } catch (GeneralSecurityException e) {
            throw StoreException.rejected(
                    storageKey + " cannot be encrypted: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether this chain has the key for the value or, for plaintext, accepts plaintext.
     */
    boolean canDecrypt(byte[] stored) {
        return isEncrypted(stored)
                ? keys.stream().anyMatch(key -> startsWith(stored, key.prefix()))
                : readsPlain;
    }

    /** Returns whether the value needs re-encryption under the current configuration. */
    boolean isStale(String storageKey, byte[] stored) {
        if (writer == null || !startsWith(stored, writer.prefix())) {
            return writer != null || isEncrypted(stored);
        }
        try {
            open(writer, storageKey, stored);
            return writer.isStale(stored, writer.prefix().length());
        } catch (StoreException unavailable) {
            throw unavailable;
        } catch (GeneralSecurityException | RuntimeException e) {
            LOG.debug("the current key does not open {}", storageKey, e);
            return true;
        }
    }

    private static byte[] open(EncryptionKey key, String storageKey, byte[] stored)
            throws GeneralSecurityException {
        return key.open(stored, key.prefix().length(), storageKey.getBytes(UTF_8));
    }

    byte[] open(String storageKey, byte[] stored) {
        if (!isEncrypted(stored)) {
            if (readsPlain) {
                return stored;
            }
            throw unreadable(
                    storageKey, "it is not encrypted, and there is no provider identity", null);
        }
        Exception failure = null;
        for (EncryptionKey key : keys) {
            if (startsWith(stored, key.prefix())) {
                try {
                    return open(key, storageKey, stored);
                } catch (StoreException unavailable) {
                    throw unavailable; // decryption may succeed later
                } catch (LostKeyException e) {
                    throw unreadable(storageKey, String.valueOf(e.getMessage()), e);
                } catch (GeneralSecurityException | RuntimeException e) {
                    failure = e; // another key may have the same name
                }
            }
        }
        throw failure == null
                ? unreadable(storageKey, "no key " + keyName(stored) + " is configured", null)
                : unreadable(
                        storageKey,
                        "it was changed, or another key had the name "
                                + keyName(stored)
                                + " before",
                        failure);
    }

    private static StoreException unreadable(
            String storageKey, String reason, @Nullable Exception cause) {
        return StoreException.rejected(storageKey + " cannot be decrypted: " + reason, cause);
    }

    static boolean isEncrypted(byte[] stored) {
        return startsWith(stored, ENCRYPTED_PREFIX);
    }

    /** Returns the provider and key that encrypted a value, for example {@code aesgcm/key1}. */
    static String keyName(byte[] stored) {
        int length = Math.min(stored.length, MAX_PREFIX_LENGTH);
        String[] parts = new String(stored, 0, length, ISO_8859_1).split(":", 6);
        return parts.length < 6 ? "of an unknown provider" : parts[2] + "/" + parts[4];
    }

    private static boolean startsWith(byte[] stored, String prefix) {
        if (stored.length < prefix.length()) {
            return false;
        }
        for (int i = 0; i < prefix.length(); i++) {
            if (stored[i] != prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
