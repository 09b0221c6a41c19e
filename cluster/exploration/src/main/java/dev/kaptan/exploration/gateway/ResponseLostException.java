package dev.kaptan.exploration.gateway;

/** Tells the transport to close the connection instead of responding. */
public final class ResponseLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ResponseLostException() {
        super("the response is lost", null, false, false);
    }
}
