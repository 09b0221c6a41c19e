package dev.kaptan.api.engine.webhook;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.time.Duration;

/** Posts JSON to webhooks over HTTPS. Implementations must be thread-safe. */
@FunctionalInterface
public interface WebhookCaller {

    /** Fails every call; for an engine that runs without a gateway. */
    WebhookCaller NONE =
            (endpoint, json, timeout) -> {
                throw new WebhookCallException("webhooks are not called by this server");
            };

    /**
     * A webhook's address.
     *
     * @param uri the {@code https} URI to connect to
     * @param serverName the name that the certificate must contain
     * @param caBundle the PEM CA bundle; empty for the system trust store
     * @param url the URL for messages, with the Service name instead of a Pod IP
     */
    record WebhookEndpoint(URI uri, String serverName, String caBundle, String url) {}

    /**
     * Posts JSON and returns the body of a successful response.
     *
     * @throws WebhookCallException with a client-facing message if there is no successful response
     *     in time
     */
    byte[] post(WebhookEndpoint endpoint, byte[] json, Duration timeout);

    /**
     * Returns the scheme, host and port that replace a Service's endpoints, or null to use them.
     * Only test clusters replace any.
     */
    default @Nullable URI route(String namespace, String service) {
        return null;
    }
}
