package dev.kaptan.scheduler.api;

/** The API answered with something other than success, or (code 0) not at all. */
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

    /** Whether a server has answered that it does nothing. */
    boolean isCertain() {
        return code >= 400 && code < 500 && code != 408;
    }

    boolean notFound() {
        return code == 404;
    }
}
