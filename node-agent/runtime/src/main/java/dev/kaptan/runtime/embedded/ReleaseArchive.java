package dev.kaptan.runtime.embedded;

import java.net.URI;

/**
 * A downloadable file with engine programs: a release archive of containerd or the CNI plugins, or
 * the {@code runc} binary.
 *
 * @param digest SHA-256 in lower-case hexadecimal digits
 */
public record ReleaseArchive(URI address, String digest) {

    private static final String SEPARATOR = "#sha256=";

    public ReleaseArchive {
        if (!digest.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "the SHA-256 digest of %s must have 64 hexadecimal digits, is '%s'"
                            .formatted(address, digest));
        }
    }

    /** Parses {@code https://HOST/FILE#sha256=DIGEST}; {@code file:} URLs also work. */
    public static ReleaseArchive parse(String text) {
        int end = text.indexOf(SEPARATOR);
        if (end < 1) {
            throw new IllegalArgumentException(
                    "an archive must be given as ADDRESS#sha256=DIGEST, is " + text);
        }
        return new ReleaseArchive(
                URI.create(text.substring(0, end)), text.substring(end + SEPARATOR.length()));
    }

    /** Returns the last segment of the URL. */
    String fileName() {
        var path = address.getPath();
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
