package dev.kaptan.cli.join;

import org.jspecify.annotations.Nullable;

/** A machine cannot join; the message is one line that says why and what to do. */
public final class JoinException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JoinException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    JoinException(String message) {
        this(message, null);
    }
}
