package dev.kaptan.client.cache;

import java.io.IOException;

/** Thrown when the server responds to a list or watch request with an error. */
final class ListWatchException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;
    private static final int TIMEOUT = 504;

    private final int code;

    ListWatchException(int code, String message) {
        super(code + " " + message);
        this.code = code;
    }

    boolean isForbidden() {
        return code == FORBIDDEN;
    }

    boolean isNotFound() {
        return code == NOT_FOUND;
    }

    /**
     * Returns whether the watch's resourceVersion is unusable, so that a relist is needed.
     *
     * <p>Status 410 means that the version is too old. 504 and 400 mean that it is newer than the
     * server's, for example after a restore from backup.
     */
    boolean requiresRelist() {
        return code == GONE || code == TIMEOUT || code == BAD_REQUEST;
    }
}
