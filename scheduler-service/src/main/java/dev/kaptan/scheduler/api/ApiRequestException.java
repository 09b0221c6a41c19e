package dev.kaptan.scheduler.api;

/** Thrown when the API server returns an error, or does not respond (code 0). */
final class ApiRequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int code;

    ApiRequestException(int code, String message) {
        super(message);
        this.code = code;
    }

    boolean forbidden() {
        return code == 403;
    }

    /** Returns whether the response guarantees that the request had no effect. */
    boolean isDefiniteRejection() {
        return code >= 400 && code < 500 && code != 408;
    }

    boolean notFound() {
        return code == 404;
    }
}
