package dev.kaptan.client.manifest;

import org.jspecify.annotations.Nullable;

/** A manifest cannot be used; the message begins with its file and, where known, the line. */
public final class ManifestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ManifestException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public ManifestException(String message) {
        super(message);
    }
}
