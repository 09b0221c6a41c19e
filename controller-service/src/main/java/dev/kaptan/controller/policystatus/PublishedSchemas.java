package dev.kaptan.controller.policystatus;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Reads kinds and their schemas from discovery and OpenAPI v3, each document at most once. */
final class PublishedSchemas {

    /** A kind. Its text is upstream's, such as {@code apps/v1, Kind=Deployment}. */
    record GroupVersionKind(String group, String version, String kind) {
        @Override
        public String toString() {
            return group + "/" + version + ", Kind=" + kind;
        }
    }

    private final DynamicClient client;
    private final Map<String, JsonNode> documents = new HashMap<>();

    PublishedSchemas(DynamicClient client) {
        this.client = client;
    }

    /** Returns the kind of a resource, or null if it is not served. */
    @Nullable GroupVersionKind kindOf(String group, String version, String resource)
            throws InterruptedException {
        return Json.objectsAt(document(path(group, version)), "resources").stream()
                .filter(each -> Json.text(each, "name").equals(resource))
                .map(each -> new GroupVersionKind(group, version, Json.text(each, "kind")))
                .findFirst()
                .orElse(null);
    }

    /** Returns a kind's schema without references, or null if none is published. */
    @Nullable ObjectNode schemaOf(GroupVersionKind kind) throws InterruptedException {
        JsonNode schemas =
                Json.at(
                        document("/openapi/v3" + path(kind.group(), kind.version())),
                        "components",
                        "schemas");
        return schemas.valueStream()
                .filter(schema -> describes(schema, kind))
                .findFirst()
                .map(schema -> inline(schema, schemas, new HashSet<>()))
                .orElse(null);
    }

    private static boolean describes(JsonNode schema, GroupVersionKind kind) {
        return Json.objectsAt(schema, "x-kubernetes-group-version-kind").stream()
                .map(each ->
                        new GroupVersionKind(
                                Json.text(each, "group"),
                                Json.text(each, "version"),
                                Json.text(each, "kind")))
                .anyMatch(kind::equals);
    }

    /**
     * @param enclosing the definitions being inlined; one that contains itself becomes an object
     *     without fields
     */
    private static ObjectNode inline(JsonNode schema, JsonNode schemas, Set<String> enclosing) {
        String reference = schema.path("$ref").asString(schema.at("/allOf/0/$ref").asString(""));
        if (reference.isEmpty()) {
            return inlineChildren(schema, schemas, enclosing);
        }
        if (!enclosing.add(reference)) {
            return Json.object().put("type", "object");
        }
        ObjectNode inlined =
                inline(
                        schemas.path(reference.substring(reference.lastIndexOf('/') + 1)),
                        schemas,
                        enclosing);
        enclosing.remove(reference);
        return inlined;
    }

    private static ObjectNode inlineChildren(
            JsonNode schema, JsonNode schemas, Set<String> enclosing) {
        ObjectNode copy = Json.object();
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "properties" ->
                        value.forEachEntry((name, property) ->
                                Json.ensureObject(copy, keyword)
                                        .set(name, inline(property, schemas, enclosing)));
                case "items", "additionalProperties" ->
                        copy.set(
                                keyword,
                                value.isObject() ? inline(value, schemas, enclosing) : value);
                default -> copy.set(keyword, value);
            }
        });
        return Json.text(copy, "format").equals("int-or-string")
                ? copy.put("x-kubernetes-int-or-string", true)
                : copy;
    }

    private static String path(String group, String version) {
        return (group.isEmpty() ? "/api/" : "/apis/" + PathSegments.encode(group) + "/")
                + PathSegments.encode(version);
    }

    /** Returns a document, which is empty if its group version is not served or is unavailable. */
    private JsonNode document(String path) throws InterruptedException {
        JsonNode document = documents.get(path);
        if (document == null) {
            document = read(path);
            documents.put(path, document);
        }
        return document;
    }

    private JsonNode read(String path) throws InterruptedException {
        try {
            return Json.parse(client.text(path));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    || e.getCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
                return Json.object();
            }
            throw e;
        }
    }
}
