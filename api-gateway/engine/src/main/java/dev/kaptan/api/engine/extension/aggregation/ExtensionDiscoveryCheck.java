package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.extension.aggregation.ExtensionServerInvoker.ExtensionResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/** Asks an extension server for its resources, which shows that it answers, and for its schemas. */
final class ExtensionDiscoveryCheck {

    /** Upstream's. */
    private static final Duration RESOURCES = Duration.ofSeconds(5);

    private static final Duration SCHEMAS = Duration.ofSeconds(30);

    private final ExtensionServerInvoker caller;
    private final RemoteApiServiceSpec api;
    private String openApiPath = "";

    ExtensionDiscoveryCheck(ExtensionServerInvoker caller, RemoteApiServiceSpec api) {
        this.caller = caller;
        this.api = api;
    }

    /** Its APIResourceList, or why there is none. */
    record DiscoveryResult(@Nullable ObjectNode resources, String failure) {}

    DiscoveryResult resources(ExtensionServer server) throws InterruptedException {
        String url = "https://" + authority(server) + api.path();
        try {
            ExtensionResponse answer = caller.get(server, api.path(), RESOURCES);
            return answer.successful()
                    ? new DiscoveryResult(list(answer), "")
                    : failed(url, "bad status from %s: %d".formatted(url, answer.code()));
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

    /** Any successful answer counts, as upstream; one that is no list names no resources. */
    private static ObjectNode list(ExtensionResponse answer) {
        try {
            return Json.parseObject(answer.body());
        } catch (MalformedBodyException e) {
            return Json.object();
        }
    }

    /** Its OpenAPI v3 document where that changed since it was last asked for; else null. */
    byte @Nullable [] openApi(ExtensionServer server) throws InterruptedException {
        try {
            ExtensionResponse index = caller.get(server, "/openapi/v3", SCHEMAS);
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
            ExtensionResponse document = caller.get(server, path, SCHEMAS);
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
