package dev.kaptan.observation.cluster;

import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sends the webhook calls for some Services to servers of the test. Thread-safe. */
public final class WebhookRoutes {

    private final Map<String, URI> routes = new ConcurrentHashMap<>();
    private final Map<String, String> authorities = new ConcurrentHashMap<>();
    private final Map<String, String> pods = new ConcurrentHashMap<>();

    /** Adds a route, and returns the action that removes it. */
    public Runnable add(String namespace, String service, URI target) {
        if (!target.toString().matches("https?://[^/?#]+/?")) {
            throw new UserException(
                    "the target must look like http://localhost:8080, not " + target);
        }
        var key = namespace + "/" + service;
        var origin = URI.create(target.getScheme() + "://" + target.getRawAuthority());
        routes.put(key, origin);
        return () -> routes.remove(key, origin);
    }

    /**
     * Verifies the server at a URL with a CA, whatever {@code caBundle} its webhooks have.
     *
     * @param origin the scheme, the host and the port
     */
    public void trust(String origin, String authorityPem) {
        authorities.put(origin, authorityPem);
    }

    /**
     * Sends the calls for a simulated Pod to a server that has the Pod's certificate.
     *
     * @param origin the scheme, the host and the port
     */
    public void redirect(String podIp, String origin) {
        pods.put(podIp, origin);
    }

    /** Returns a caller that follows these routes. */
    WebhookCaller over(WebhookCaller client) {
        return new WebhookCaller() {
            @Override
            public @Nullable URI route(String namespace, String service) {
                return routes.get(namespace + "/" + service);
            }

            @Override
            public byte[] post(WebhookEndpoint endpoint, byte[] json, Duration timeout) {
                var uri = endpoint.uri();
                var origin = uri.getScheme() + "://" + uri.getRawAuthority();
                var target =
                        pods.getOrDefault(String.valueOf(uri.getHost()), origin)
                                + uri.toString().substring(origin.length());
                return client.post(
                        new WebhookEndpoint(
                                URI.create(target),
                                endpoint.serverName(),
                                authorities.getOrDefault(origin, endpoint.caBundle()),
                                endpoint.url()),
                        json,
                        timeout);
            }
        };
    }
}
