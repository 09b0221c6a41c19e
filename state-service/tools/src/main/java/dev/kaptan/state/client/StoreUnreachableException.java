package dev.kaptan.state.client;

/** Thrown when no member responds. The message lists each endpoint with its error. */
public final class StoreUnreachableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StoreUnreachableException(String message) {
        super(message);
    }
}
