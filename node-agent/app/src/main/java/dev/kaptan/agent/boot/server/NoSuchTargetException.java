package dev.kaptan.agent.boot.server;

import org.springframework.http.HttpStatus;

/**
 * Thrown when a request names a Pod or container that does not exist, is in the wrong state, or
 * whose state is not known yet.
 */
final class NoSuchTargetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final HttpStatus status;

    private NoSuchTargetException(HttpStatus status, String message) {
        super(message);
        this.status = status;
    }

    static NoSuchTargetException notFound(String message) {
        return new NoSuchTargetException(HttpStatus.NOT_FOUND, message);
    }

    static NoSuchTargetException badRequest(String message) {
        return new NoSuchTargetException(HttpStatus.BAD_REQUEST, message);
    }

    /** Returns a 503 error: it is not known whether the target exists. */
    static NoSuchTargetException unavailable(String message) {
        return new NoSuchTargetException(HttpStatus.SERVICE_UNAVAILABLE, message);
    }

    HttpStatus status() {
        return status;
    }
}
