package dev.kaptan.api.model.generator;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Adds schema details that the published model lacks to an OpenAPI definition, from a {@code types}
 * entry:
 *
 * <pre>
 * PodSpec:
 *   lists:
 *     containers: {map: [name], merge: name}
 *     volumes: {map: [name], merge: name, retainKeys: true}
 *     overhead: atomic
 *   defaults: {restartPolicy: Always}
 *   enums: {restartPolicy: [Always, OnFailure, Never]}
 *   refs: {raw: RawExtension}
 *   atomic: true
 *   keptWhenEmpty: [overhead]
 * </pre>
 *
 * <p>{@code publishedDefaults} are like {@code defaults}, but OpenAPI v3 shows them. They are those
 * that upstream declares with {@code +default}.
 */
final class SchemaOverlay {

    private SchemaOverlay() {}

    static void apply(
            ObjectNode definition,
            String name,
            @Nullable ObjectNode overlay,
            Map<String, ObjectNode> types) {
        if (overlay == null) {
            return;
        }
        if (overlay.path("atomic").asBoolean(false)) {
            definition.put("x-kubernetes-map-type", "atomic");
        }
        applySection(overlay, "lists", definition, name, SchemaOverlay::list);
        applySection(overlay, "maps", definition, name, SchemaOverlay::map);
        applySection(
                overlay,
                "defaults",
                definition,
                name,
                (property, value) ->
                        property.put("x-kaptan-unpublished-default", true).set("default", value));
        applySection(
                overlay,
                "publishedDefaults",
                definition,
                name,
                (property, value) -> property.set("default", value));
        applySection(
                overlay,
                "enums",
                definition,
                name,
                (property, value) -> property.set("enum", value));
        applySection(
                overlay,
                "formats",
                definition,
                name,
                (property, value) -> property.set("format", value));
        applySection(
                overlay,
                "refs",
                definition,
                name,
                (property, value) -> ref(property, value, types));
    }

    private interface PropertyEditor {
        void apply(ObjectNode property, JsonNode value);
    }

    private static void applySection(
            ObjectNode overlay,
            String section,
            ObjectNode definition,
            String name,
            PropertyEditor propertyEditor) {
        for (Map.Entry<String, JsonNode> entry : overlay.path(section).properties()) {
            if (!(definition.path("properties").path(entry.getKey())
                    instanceof ObjectNode property)) {
                throw new IllegalArgumentException(
                        "%s: %s names %s, which the published model does not have"
                                .formatted(name, section, entry.getKey()));
            }
            propertyEditor.apply(property, entry.getValue());
        }
    }

    static void list(ObjectNode property, JsonNode rule) {
        if (rule.isString()) {
            property.put("x-kubernetes-list-type", rule.asString());
            return;
        }
        if (rule.has("map")) {
            property.set("x-kubernetes-list-map-keys", rule.get("map"));
            property.put("x-kubernetes-list-type", "map");
        } else if (rule.has("type")) {
            property.put("x-kubernetes-list-type", rule.get("type").asString());
        }
        if (rule.path("merge").isString()) {
            property.set("x-kubernetes-patch-merge-key", rule.get("merge"));
        }
        strategy(property, rule);
    }

    /** Sets the {@code x-kubernetes-map-type} or the patch strategy of a map or object property. */
    private static void map(ObjectNode property, JsonNode rule) {
        if (rule.isString()) {
            property.put("x-kubernetes-map-type", rule.asString());
        } else {
            strategy(property, rule);
        }
    }

    private static void strategy(ObjectNode property, JsonNode rule) {
        var strategies = new ArrayList<String>();
        if (rule.path("merge").isString() || rule.path("merge").asBoolean(false)) {
            strategies.add("merge");
        }
        for (String strategy : List.of("retainKeys", "replace")) {
            if (rule.path(strategy).asBoolean(false)) {
                strategies.add(strategy);
            }
        }
        if (!strategies.isEmpty()) {
            property.put("x-kubernetes-patch-strategy", String.join(",", strategies));
        }
    }

    private static void ref(ObjectNode property, JsonNode value, Map<String, ObjectNode> types) {
        String target =
                types.keySet().stream()
                        .filter(name -> name.endsWith("." + value.asString()))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("no type named " + value.asString()));
        if (property.path("items").isObject()) {
            property.set("items", ModelClassIntrospector.ref(target));
        } else {
            property.remove(List.of("type", "format"));
            property.put("$ref", "#/definitions/" + target);
        }
    }
}
