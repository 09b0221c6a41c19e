package dev.kaptan.client.connect;

/**
 * Thrown when the files or settings for connecting to the API server are unusable. The message
 * names the culprit.
 */
public final class UnusableCredentialsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnusableCredentialsException(String message) {
        super(message);
    }

    UnusableCredentialsException(String message, Throwable cause) {
        super(message, cause);
    }
}
