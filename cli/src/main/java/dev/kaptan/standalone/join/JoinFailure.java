package dev.kaptan.standalone.join;

import org.jspecify.annotations.Nullable;

/** A machine cannot join; the message is one line that says why and what to do. */
public final class JoinFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JoinFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    JoinFailure(String message) {
        this(message, null);
    }
}
