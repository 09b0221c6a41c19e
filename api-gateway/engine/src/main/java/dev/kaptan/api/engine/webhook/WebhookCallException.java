package dev.kaptan.api.engine.webhook;

/** Thrown when a webhook cannot be resolved or reached, or returns an invalid response. */
public final class WebhookCallException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message is shown to the API client. */
    public WebhookCallException(String message) {
        super(message, null, false, false);
    }
}
