package dev.kaptan.api.engine.storage.identity;

import dev.kaptan.helpers.UserException;

/** Thrown when a cluster finds another store than its own. */
public final class ForeignStoreException extends UserException {

    /** The reason of the Status with which an API server responds instead of starting. */
    public static final String REASON = "ForeignStore";

    private static final long serialVersionUID = 1L;

    ForeignStoreException(String message) {
        super(message);
    }
}
