package dev.kaptan.agent.boot.server;

import org.springframework.http.HttpStatus;

/**
 * Thrown when a request names a Pod or container that does not exist, is in the wrong state, or
 * whose state is not known yet.
 */
final class PodOrContainerLookupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final HttpStatus status;

    private PodOrContainerLookupException(HttpStatus status, String message) {
        super(message);
        this.status = status;
    }

    static PodOrContainerLookupException notFound(String message) {
        return new PodOrContainerLookupException(HttpStatus.NOT_FOUND, message);
    }

    static PodOrContainerLookupException badRequest(String message) {
        return new PodOrContainerLookupException(HttpStatus.BAD_REQUEST, message);
    }

    /** Returns a 503 error, for when the agent does not know yet whether the target exists. */
    static PodOrContainerLookupException unavailable(String message) {
        return new PodOrContainerLookupException(HttpStatus.SERVICE_UNAVAILABLE, message);
    }

    HttpStatus status() {
        return status;
    }
}
