package dev.kaptan.api.engine.extension.webhook;

import java.net.URI;
import java.time.Duration;

/** Sends documents to webhooks over HTTPS. Implementations are safe for many threads. */
@FunctionalInterface
public interface WebhookCaller {

    /** Where nothing can be called: an engine without a gateway around it. */
    WebhookCaller NONE =
            (endpoint, json, timeout) -> {
                throw new WebhookCallException("webhooks are not called by this server");
            };

    /**
     * A webhook's address.
     *
     * @param uri {@code https}, with the address to connect to
     * @param serverName that the certificate must carry
     * @param authorities PEM certificates of those who may sign it; empty for the system's
     * @param url as users know it: with the name of a Service, not the address of a Pod
     */
    record WebhookEndpoint(URI uri, String serverName, String authorities, String url) {}

    /**
     * Posts JSON and returns the body of a successful answer.
     * @throws WebhookCallException with a text for clients where there is none in time
     */
    byte[] post(WebhookEndpoint endpoint, byte[] json, Duration timeout);
}
