package dev.kaptan.state.client;

/** Thrown when a migration cannot complete. The message explains the cause and the fix. */
public final class MigrationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MigrationException(String message) {
        super(message);
    }
}
