package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.extension.aggregation.ExtensionServerInvoker.ExtensionResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/**
 * Fetches an extension server's resource list, which also serves as its availability check, and its
 * OpenAPI document.
 */
final class ExtensionDiscoveryCheck {

    /** The timeout for the availability check, as in upstream. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration OPENAPI_TIMEOUT = Duration.ofSeconds(30);

    private final ExtensionServerInvoker caller;
    private final RemoteApiServiceSpec api;
    private String openApiPath = "";

    ExtensionDiscoveryCheck(ExtensionServerInvoker caller, RemoteApiServiceSpec api) {
        this.caller = caller;
        this.api = api;
    }

    /** The server's APIResourceList, or the reason for the failure. */
    record DiscoveryResult(@Nullable ObjectNode resources, String failure) {}

    DiscoveryResult resources(ExtensionServer server) throws InterruptedException {
        String url = "https://" + authority(server) + api.path();
        try {
            ExtensionResponse extensionResponse = caller.get(server, api.path(), DISCOVERY_TIMEOUT);
            return extensionResponse.successful()
                    ? new DiscoveryResult(list(extensionResponse), "")
                    : failed(
                            url, "bad status from %s: %d".formatted(url, extensionResponse.code()));
        } catch (IOException e) {
            return failed(url, "Get \"%s\": %s".formatted(url, e.getMessage()));
        }
    }

    private static String authority(ExtensionServer server) {
        String host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
        return host + ":" + server.port();
    }

    private static DiscoveryResult failed(String url, String reason) {
        return new DiscoveryResult(null, "failing or missing response from " + url + ": " + reason);
    }

    /**
     * Parses an APIResourceList. An invalid body yields an empty list, because upstream counts any
     * successful response as available.
     */
    private static ObjectNode list(ExtensionResponse extensionResponse) {
        try {
            return Json.parseObject(extensionResponse.body());
        } catch (MalformedBodyException e) {
            return Json.object();
        }
    }

    /**
     * Returns the server's OpenAPI v3 document if it has changed since the last call, otherwise
     * null.
     */
    byte @Nullable [] openApi(ExtensionServer server) throws InterruptedException {
        try {
            ExtensionResponse index = caller.get(server, "/openapi/v3", OPENAPI_TIMEOUT);
            String path =
                    index.successful()
                            ? Json.text(
                                    Json.parse(index.body()),
                                    "paths",
                                    api.path().substring(1),
                                    "serverRelativeURL")
                            : "";
            if (!path.startsWith("/") || path.equals(openApiPath)) {
                return null;
            }
            ExtensionResponse document = caller.get(server, path, OPENAPI_TIMEOUT);
            if (!document.successful()) {
                return null;
            }
            byte[] bytes = Json.bytes(Json.parseObject(document.body()));
            openApiPath = path;
            return bytes;
        } catch (IOException | MalformedBodyException e) {
            return null;
        }
    }
}
