package dev.kaptan.state;

import org.jspecify.annotations.Nullable;

/** Thrown for an invalid setting. The message names the property and explains how to fix it. */
public final class InvalidSettingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String advice;

    public InvalidSettingException(String property, String advice) {
        this(property, advice, null);
    }

    public InvalidSettingException(String property, String advice, @Nullable Throwable cause) {
        super("kaptan.state." + property + ": " + advice, cause);
        this.advice = advice;
    }

    /** Returns the message without the property, for a user who has not set it. */
    public String advice() {
        return advice;
    }
}
