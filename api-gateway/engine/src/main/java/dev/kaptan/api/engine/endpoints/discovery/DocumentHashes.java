package dev.kaptan.api.engine.endpoints.discovery;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Digests that clients compare documents by. */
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

    /** The entity tag of what an {@link #entityTagDigest} has read. */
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
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}
