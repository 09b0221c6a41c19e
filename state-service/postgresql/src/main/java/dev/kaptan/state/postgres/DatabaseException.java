package dev.kaptan.state.postgres;

import org.springframework.transaction.TransactionSystemException;

import java.io.IOException;

/** Thrown when the database is unusable. The message is the first line of the driver's message. */
public final class DatabaseException extends IOException {

    private static final long serialVersionUID = 1L;

    DatabaseException(Exception cause) {
        super(reason(cause), cause);
    }

    private static String reason(Throwable failure) {
        // A rollback fails too if the server has closed the connection.
        var root =
                failure instanceof TransactionSystemException rollback
                                && rollback.getApplicationException() != null
                        ? rollback.getApplicationException()
                        : failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage()).lines().findFirst().orElse("unknown cause");
    }
}
