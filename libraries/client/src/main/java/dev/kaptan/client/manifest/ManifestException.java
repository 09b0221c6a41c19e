package dev.kaptan.client.manifest;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a manifest cannot be used. The message starts with the file name and, if known, the
 * line.
 */
public final class ManifestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ManifestException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public ManifestException(String message) {
        super(message);
    }
}
