package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;

/** The key of a value is gone; the message says which, for people. */
public final class LostKeyException extends GeneralSecurityException {

    private static final long serialVersionUID = 1L;

    public LostKeyException(String message) {
        super(message);
    }
}
