package dev.kaptan.api.engine.endpoints.discovery;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the hashes that clients use to compare documents, such as ETags. */
final class DocumentHashes {

    private DocumentHashes() {}

    /** Upstream's entity tag: upper-case hexadecimal SHA-512. */
    static String entityTag(byte[] document) {
        var digest = entityTagDigest();
        digest.update(document);
        return entityTag(digest);
    }

    static MessageDigest entityTagDigest() {
        return digest("SHA-512");
    }

    /** Returns the entity tag for the bytes fed to an {@link #entityTagDigest}. */
    static String entityTag(MessageDigest digest) {
        return HexFormat.of().withUpperCase().formatHex(digest.digest());
    }

    static byte[] of(String algorithm, byte[] bytes) {
        return digest(algorithm).digest(bytes);
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JDK does not support " + algorithm, e);
        }
    }
}
