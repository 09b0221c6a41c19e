package dev.kaptan.scheduler.loop;

/** Thrown when a binding may have succeeded or may still succeed. */
public final class UnknownOutcomeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UnknownOutcomeException(RuntimeException cause) {
        super(cause.getMessage(), cause);
    }
}
