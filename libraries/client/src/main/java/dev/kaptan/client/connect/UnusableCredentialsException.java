package dev.kaptan.client.connect;

import dev.kaptan.helpers.UserException;

/**
 * Thrown when a file or setting for connecting to the API server is unusable. The message names the
 * file or setting.
 */
public final class UnusableCredentialsException extends UserException {
    private static final long serialVersionUID = 1L;

    UnusableCredentialsException(String message) {
        super(message);
    }

    UnusableCredentialsException(String message, Throwable cause) {
        super(message, cause);
    }
}
