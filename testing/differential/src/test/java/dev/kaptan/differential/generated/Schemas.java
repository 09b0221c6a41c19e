package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The OpenAPI v3 schemas that a server publishes, without references. */
final class Schemas {
    private final ApiClient server;
    private final Map<String, JsonNode> byName = new HashMap<>();
    private final Set<String> loaded = new HashSet<>();

    /**
     * A schema.
     *
     * @param name the name of its definition, or empty if it has none
     */
    record Type(String name, JsonNode schema) {
        String simpleName() {
            return name.substring(name.lastIndexOf('.') + 1);
        }

        JsonNode properties() {
            return schema.path("properties");
        }
    }

    Schemas(ApiClient server) {
        this.server = server;
    }

    /** Returns the schema of a kind. */
    Type of(String apiVersion, String kind) {
        var path = (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion;
        Stream.of("api/v1", path).filter(loaded::add).forEach(this::load);
        return byName.entrySet().stream()
                .filter(entry ->
                        Json.objectsAt(entry.getValue(), "x-kubernetes-group-version-kind").stream()
                                .anyMatch(each -> is(each, apiVersion, kind)))
                .map(entry -> new Type(entry.getKey(), entry.getValue()))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no schema for " + kind + " of " + apiVersion));
    }

    private void load(String path) {
        Json.at(server.send(Request.get("/openapi/v3/" + path)).orThrow(), "components", "schemas")
                .forEachEntry(byName::put);
    }

    private static boolean is(JsonNode groupVersionKind, String apiVersion, String kind) {
        var version =
                Json.text(groupVersionKind, "group") + "/" + Json.text(groupVersionKind, "version");
        return version.replaceFirst("^/", "").equals(apiVersion)
                && Json.text(groupVersionKind, "kind").equals(kind);
    }

    Type resolve(JsonNode schema) {
        var reference =
                schema.path("allOf")
                        .path(0)
                        .path("$ref")
                        .asString(schema.path("$ref").asString(""));
        var name = reference.substring(reference.lastIndexOf('/') + 1);
        return name.isEmpty() ? new Type("", schema) : new Type(name, byName.get(name));
    }
}
