package dev.kaptan.api.engine.storage.encryption;

import java.security.GeneralSecurityException;

/** Thrown when the key that encrypted a value no longer exists. The message identifies the key. */
public final class LostKeyException extends GeneralSecurityException {

    private static final long serialVersionUID = 1L;

    public LostKeyException(String message) {
        super(message);
    }
}
