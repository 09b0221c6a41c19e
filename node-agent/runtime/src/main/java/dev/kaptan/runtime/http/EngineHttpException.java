package dev.kaptan.runtime.http;

/** The engine answered a request for a stream with an error; the message is the body. */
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
