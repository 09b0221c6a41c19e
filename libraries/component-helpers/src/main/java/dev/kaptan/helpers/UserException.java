package dev.kaptan.helpers;

import org.jspecify.annotations.Nullable;

/**
 * A user's mistake, such as an invalid option or file, or a command that does not fit the cluster's
 * state. The message is one line that names the remedy. A command prints it as it is, and treats a
 * plain {@link IllegalArgumentException} as a bug.
 */
public class UserException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public UserException(String message) {
        super(message);
    }

    public UserException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
