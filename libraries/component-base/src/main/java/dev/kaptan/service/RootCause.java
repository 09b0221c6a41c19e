package dev.kaptan.service;

/** Describes a failure by its root cause, which usually holds the reason for a TLS or I/O error. */
public final class RootCause {
    private RootCause() {}

    /** Returns the innermost exception. */
    public static Throwable of(Throwable failure) {
        var cause = failure.getCause();
        return cause == null ? failure : of(cause);
    }

    /** Returns the innermost exception's message, or its class name if it has none. */
    public static String message(Throwable failure) {
        var cause = of(failure);
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
