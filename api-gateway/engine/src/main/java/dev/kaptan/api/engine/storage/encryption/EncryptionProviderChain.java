package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.StoreException;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;


import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.util.List;

/**
 * The keys of some resources in their order.
 *
 * @param writer encrypts what is written; null stores it plainly
 * @param keys open what is read, {@code writer} among them
 * @param readsPlain whether plain values are read; where not, nobody can slip one into the store
 */
record EncryptionProviderChain(@Nullable EncryptionKey writer, List<EncryptionKey> keys, boolean readsPlain) {

    /** Of resources that no rule names. */
    static final EncryptionProviderChain NONE = new EncryptionProviderChain(null, List.of(), true);

    /** What every encrypted value begins with, whoever wrote it. */
    static final String MARK = "k8s:enc:";

    private static final int LONGEST_PREFIX = 256;

    EncryptionProviderChain {
        keys = List.copyOf(keys);
    }

    byte[] seal(String place, byte[] plain) {
        if (writer == null) {
            return plain;
        }
        try {
            byte[] sealed = writer.seal(plain, place.getBytes(UTF_8));
            byte[] prefix = writer.prefix().getBytes(US_ASCII);
            byte[] value = new byte[prefix.length + sealed.length];
            System.arraycopy(prefix, 0, value, 0, prefix.length);
            System.arraycopy(sealed, 0, value, prefix.length, sealed.length);
            return value;
        } catch (GeneralSecurityException e) {
            throw StoreException.rejected(place + " cannot be encrypted: " + e.getMessage(), e);
        }
    }

    /** Whether there is a key for a value, or it needs none. */
    boolean knows(byte[] stored) {
        return isEncrypted(stored)
                ? keys.stream().anyMatch(key -> startsWith(stored, key.prefix()))
                : readsPlain;
    }

    /** Whether a value would be written otherwise today. */
    boolean isStale(String place, byte[] stored) {
        if (writer == null || !startsWith(stored, writer.prefix())) {
            return writer != null || isEncrypted(stored);
        }
        try {
            open(writer, place, stored);
            return writer.isStale(stored, writer.prefix().length());
        } catch (StoreException away) {
            throw away;
        } catch (GeneralSecurityException | RuntimeException e) {
            return true;
        }
    }

    private static byte[] open(EncryptionKey key, String place, byte[] stored)
            throws GeneralSecurityException {
        return key.open(stored, key.prefix().length(), place.getBytes(UTF_8));
    }

    byte[] open(String place, byte[] stored) {
        if (!isEncrypted(stored)) {
            if (readsPlain) {
                return stored;
            }
            throw unreadable(place, "it is not encrypted, and there is no provider identity", null);
        }
        Exception failure = null;
        for (EncryptionKey key : keys) {
            if (startsWith(stored, key.prefix())) {
                try {
                    return open(key, place, stored);
                } catch (StoreException away) {
                    throw away; // it may be opened later
                } catch (LostKeyException e) {
                    throw unreadable(place, String.valueOf(e.getMessage()), e);
                } catch (GeneralSecurityException | RuntimeException e) {
                    failure = e; // another key may have the same name
                }
            }
        }
        throw failure == null
                ? unreadable(place, "no key " + keyName(stored) + " is configured", null)
                : unreadable(
                        place,
                        "it was changed, or another key had the name "
                                + keyName(stored)
                                + " before",
                        failure);
    }

    private static StoreException unreadable(
            String place, String reason, @Nullable Exception cause) {
        return StoreException.rejected(place + " cannot be decrypted: " + reason, cause);
    }

    static boolean isEncrypted(byte[] stored) {
        return startsWith(stored, MARK);
    }

    /** The provider and the key that made a value, for example {@code aesgcm/key1}. */
    static String keyName(byte[] stored) {
        int length = Math.min(stored.length, LONGEST_PREFIX);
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
