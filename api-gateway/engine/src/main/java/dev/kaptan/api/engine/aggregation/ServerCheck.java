package dev.kaptan.api.engine.aggregation;

import dev.kaptan.api.engine.aggregation.ExtensionCaller.Answer;
import dev.kaptan.api.engine.request.ApiResponse.Extension;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/** Asks an extension server for its resources, which shows that it answers, and for its schemas. */
final class ServerCheck {

    /** Upstream's. */
    private static final Duration RESOURCES = Duration.ofSeconds(5);

    private static final Duration SCHEMAS = Duration.ofSeconds(30);

    private final ExtensionCaller caller;
    private final RemoteApi api;
    private String openApiPath = "";

    ServerCheck(ExtensionCaller caller, RemoteApi api) {
        this.caller = caller;
        this.api = api;
    }

    /** Its APIResourceList, or why there is none. */
    record Result(@Nullable ObjectNode resources, String failure) {}

    Result resources(Extension server) throws InterruptedException {
        String url = "https://" + authority(server) + api.path();
        try {
            Answer answer = caller.get(server, api.path(), RESOURCES);
            return answer.successful()
                    ? new Result(list(answer), "")
                    : failed(url, "bad status from %s: %d".formatted(url, answer.code()));
        } catch (IOException e) {
            return failed(url, "Get \"%s\": %s".formatted(url, e.getMessage()));
        }
    }

    private static String authority(Extension server) {
        String host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
        return host + ":" + server.port();
    }

    private static Result failed(String url, String reason) {
        return new Result(null, "failing or missing response from " + url + ": " + reason);
    }

    /** Any successful answer counts, as upstream; one that is no list names no resources. */
    private static ObjectNode list(Answer answer) {
        try {
            return Json.parseObject(answer.body());
        } catch (MalformedException e) {
            return Json.object();
        }
    }

    /** Its OpenAPI v3 document where that changed since it was last asked for; else null. */
    byte @Nullable [] openApi(Extension server) throws InterruptedException {
        try {
            Answer index = caller.get(server, "/openapi/v3", SCHEMAS);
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
            Answer document = caller.get(server, path, SCHEMAS);
            if (!document.successful()) {
                return null;
            }
            byte[] bytes = Json.bytes(Json.parseObject(document.body()));
            openApiPath = path;
            return bytes;
        } catch (IOException | MalformedException e) {
            return null;
        }
    }
}
