package dev.kaptan.api.engine.extension.webhook;

/** A webhook that cannot be found or reached, or does not answer as it should. */
public final class WebhookCallException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * @param message for the client whose request needs the webhook
     */
    public WebhookCallException(String message) {
        super(message, null, false, false);
    }
}
