package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.server.RequestDecorator;

import java.io.IOException;

/** Tells the transport to close the connection instead of responding. */
public final class ResponseLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ResponseLostException() {
        super("the response is lost", null, false, false);
    }

    /** Returns a decorator that closes the connection if the given one throws this exception. */
    public static RequestDecorator closingConnection(RequestDecorator decorator) {
        return (request, next) -> {
            try {
                return decorator.serve(request, next);
            } catch (ResponseLostException lost) {
                throw new IOException(lost.getMessage(), lost);
            }
        };
    }
}
