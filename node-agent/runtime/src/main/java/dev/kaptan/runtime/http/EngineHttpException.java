package dev.kaptan.runtime.http;

/**
 * Thrown when the engine responds to a stream request with an error; the message is the response
 * body.
 */
public final class EngineHttpException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    EngineHttpException(int status, String body) {
        super(body);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
