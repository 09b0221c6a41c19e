package dev.kaptan.standalone.join;

import org.jspecify.annotations.Nullable;

/** Thrown when a node cannot join. The message is one line with the cause and the fix. */
public final class JoinException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JoinException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    JoinException(String message) {
        this(message, null);
    }
}
