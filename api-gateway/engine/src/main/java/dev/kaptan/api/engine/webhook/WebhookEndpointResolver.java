package dev.kaptan.api.engine.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.webhook.WebhookCaller.WebhookEndpoint;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.GoUrl;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Resolves a webhook's {@code clientConfig} to an endpoint. A Service resolves directly to a random
 * one of its ready Pods, so the server needs neither cluster DNS nor the service proxy.
 */
public final class WebhookEndpointResolver {

    private static final int HTTPS = 443;
    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final ServedResource services;
    private final ServedResource slices;
    private final WebhookCaller caller;
    private final RandomGenerator random;

    public WebhookEndpointResolver(
            ServedResources resources, WebhookCaller caller, RandomGenerator random) {
        this.random = random;
        this.caller = caller;
        this.services = resources.require("", "v1", "services");
        this.slices = resources.require("discovery.k8s.io", "v1", "endpointslices");
    }

    /**
     * Returns the endpoint to call.
     *
     * @param clientConfig the webhook's {@code clientConfig}, with {@code url} or {@code service}
     * @param timeout the call's timeout, which is passed in the query as upstream does
     * @throws WebhookCallException if the Service does not exist or has no ready endpoint
     */
    public WebhookEndpoint find(JsonNode clientConfig, Duration timeout) {
        String authorities = decoded(clientConfig.path("caBundle").asString(""));
        String query = "?timeout=" + timeout.toSeconds() + "s";
        String url = clientConfig.path("url").asString("");
        if (!url.isEmpty()) {
            URI uri = WebhookUrls.clean(uri(escaped(url) + query));
            return new WebhookEndpoint(
                    uri, String.valueOf(uri.getHost()), authorities, uri.toString());
        }
        JsonNode service = clientConfig.path("service");
        String namespace = service.path("namespace").asString("");
        String name = service.path("name").asString("");
        int port = service.path("port").asInt(HTTPS);
        String path = service.path("path").asString("");
        String rest = WebhookUrls.cleanPath(path) + query;
        String serverName = name + "." + namespace + ".svc";
        String shown = "https://" + serverName + ":" + port + rest;
        URI route = caller.route(namespace, name);
        if (route != null) {
            boolean tls = route.getScheme().equals("https");
            return new WebhookEndpoint(
                    uri(route + rest), serverName, tls ? authorities : "", shown);
        }
        try {
            URI uri = uri("https://" + address(namespace, name, port) + rest);
            return new WebhookEndpoint(uri, serverName, authorities, shown);
        } catch (WebhookCallException e) {
            throw new WebhookCallException("Post \"" + shown + "\": " + e.getMessage());
        }
    }

    /** Validation accepts what Go does, such as a space in the path or an empty query. */
    private static String escaped(String text) {
        try {
            GoUrl url = GoUrl.parse(text);
            return url.scheme()
                    + "://"
                    + url.host()
                    + url.escapedPath().replace("[", "%5B").replace("]", "%5D");
        } catch (IllegalArgumentException e) {
            throw new WebhookCallException(String.valueOf(e.getMessage()));
        }
    }

    private static String decoded(String base64) {
        return new String(Base64.getMimeDecoder().decode(base64), UTF_8);
    }

    private static URI uri(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new WebhookCallException(String.valueOf(e.getMessage()));
        }
    }

    private String address(String namespace, String name, int port) {
        StoredObject service = services.readCached(services.key(namespace, name));
        if (service == null) {
            throw new WebhookCallException("service \"" + name + "\" not found");
        }
        String portName =
                Json.objectsAt(service.object(), "spec", "ports").stream()
                        .filter(each -> each.path("port").asInt(0) == port)
                        .map(each -> each.path("name").asString(""))
                        .findFirst()
                        .orElseThrow(() ->
                                new WebhookCallException(
                                        "no service port %d found for service \"%s\""
                                                .formatted(port, name)));
        List<String> ready =
                slices.cache().any().all(slices.prefix(namespace)).stream()
                        .filter(slice -> isOf(slice, name))
                        .map(CachedObject::tree)
                        .flatMap(slice -> ready(slice, portName))
                        .toList();
        if (ready.isEmpty()) {
            throw new WebhookCallException("no endpoints available for service \"" + name + "\"");
        }
        return ready.get(random.nextInt(ready.size()));
    }

    private static boolean isOf(CachedObject slice, String service) {
        return slice.labels() != null
                && slice.labels().path(SERVICE_NAME).asString("").equals(service);
    }

    /** Returns the host and port of each ready endpoint. */
    private static Stream<String> ready(ObjectNode slice, String portName) {
        int port =
                Json.objectsAt(slice, "ports").stream()
                        .filter(each -> each.path("name").asString("").equals(portName))
                        .mapToInt(each -> each.path("port").asInt(0))
                        .findFirst()
                        .orElse(0);
        if (port == 0) {
            return Stream.empty();
        }
        return Json.objectsAt(slice, "endpoints").stream()
                .filter(each -> Json.at(each, "conditions", "ready").asBoolean(true))
                .map(each -> each.path("addresses").path(0).asString(""))
                .filter(address -> !address.isEmpty())
                .map(address ->
                        (address.contains(":") ? "[" + address + "]" : address) + ":" + port);
    }
}
