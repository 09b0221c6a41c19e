package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Builds the OpenAPI definitions for the objects and lists of one CRD version. They are large and
 * rarely read, so only the schema's JSON is kept in memory.
 */
final class CrdOpenApiSchemas {

    private static final String META = "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.";

    private final String group;
    private final String version;
    private final String kind;
    private final String listKind;
    private final String plural;
    private final byte[] schema;

    /** Creates the definitions from a CRD's accepted names and {@code openAPIV3Schema}. */
    CrdOpenApiSchemas(String group, String version, ObjectNode names, byte[] schema) {
        this.group = group;
        this.version = version;
        this.kind = names.path("kind").asString("");
        this.listKind = names.path("listKind").asString(kind + "List");
        this.plural = names.path("plural").asString("");
        this.schema = schema;
    }

    /**
     * Returns the definition's name, such as {@code com.example.stable.v1.CronTab} for the group
     * {@code stable.example.com}.
     */
    String name() {
        List<String> parts = Arrays.asList(group.split("\\."));
        Collections.reverse(parts);
        return String.join(".", parts) + "." + version + "." + kind;
    }

    /** Builds the OpenAPI definitions of the object and its list, keyed by name. */
    Map<String, ObjectNode> all() {
        return Map.of(name(), object(), name() + "List", list());
    }

    void digestSchema(MessageDigest digest) {
        digest.update(schema);
    }

    /** Returns the OpenAPI definition of a single object. */
    ObjectNode object() {
        ObjectNode definition = Json.parseObject(schema);
        JsonNode declared = definition.path("properties");
        ObjectNode properties = definition.putObject("properties");
        describeType(properties);
        properties
                .putObject("metadata")
                .put("$ref", META + "ObjectMeta")
                .put("description", "Standard object's metadata.");
        declared.properties().stream()
                .filter(each -> !properties.has(each.getKey()))
                .forEach(each -> properties.set(each.getKey(), each.getValue()));
        groupVersionKind(definition, kind);
        return definition;
    }

    private ObjectNode list() {
        ObjectNode definition = Json.object();
        definition.put("description", listKind + " is a list of " + kind);
        definition.put("type", "object");
        definition.putArray("required").add("items");
        ObjectNode properties = definition.putObject("properties");
        describeType(properties);
        ObjectNode items = properties.putObject("items");
        items.put("description", "List of " + plural + ".");
        items.put("type", "array");
        items.putObject("items").put("$ref", "#/definitions/" + name());
        properties
                .putObject("metadata")
                .put("$ref", META + "ListMeta")
                .put("description", "Standard list metadata.");
        groupVersionKind(definition, listKind);
        return definition;
    }

    /** Adds the standard {@code apiVersion} and {@code kind} properties. */
    private static void describeType(ObjectNode properties) {
        var known =
                OpenApiDefinitions.openApi(
                                KubernetesRelease.DEFAULT, "io.k8s.api.core.v1.ConfigMap")
                        .path("properties");
        properties.set("apiVersion", known.path("apiVersion"));
        properties.set("kind", known.path("kind"));
    }

    private void groupVersionKind(ObjectNode definition, String named) {
        definition
                .putArray("x-kubernetes-group-version-kind")
                .addObject()
                .put("group", group)
                .put("kind", named)
                .put("version", version);
    }
}
