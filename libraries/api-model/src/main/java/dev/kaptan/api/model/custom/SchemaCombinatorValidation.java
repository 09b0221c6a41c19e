package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.util.List;
import java.util.Map;

/** What {@code anyOf}, {@code allOf}, {@code oneOf} and {@code not} may say in a schema. */
final class SchemaCombinatorValidation {

    private static final List<String> LISTS = List.of("anyOf", "allOf", "oneOf");

    /** What belongs to the structure, with the reason that upstream gives. */
    private static final Map<String, String> STRUCTURE =
            Map.ofEntries(
                    Map.entry("type", "must be empty to be structural"),
                    Map.entry("additionalProperties", "must be undefined to be structural"),
                    Map.entry("default", "must be undefined to be structural"),
                    Map.entry("title", "must be empty to be structural"),
                    Map.entry("description", "must be empty to be structural"),
                    Map.entry("nullable", "must be false to be structural"),
                    Map.entry(
                            "x-kubernetes-preserve-unknown-fields",
                            "must be false to be structural"),
                    Map.entry("x-kubernetes-embedded-resource", "must be false to be structural"),
                    Map.entry("x-kubernetes-int-or-string", "must be false to be structural"),
                    Map.entry("x-kubernetes-list-map-keys", "must be empty to be structural"),
                    Map.entry("x-kubernetes-list-type", "must be undefined to be structural"),
                    Map.entry("x-kubernetes-map-type", "must be undefined to be structural"));

    private SchemaCombinatorValidation() {}

    /**
     * @param skipAnyOf whether {@code anyOf} names the types of an int-or-string
     * @param skipFirst whether the {@code anyOf} in the first {@code allOf} does
     */
    static void check(
            JsonNode schema, boolean skipAnyOf, boolean skipFirst, String path, SchemaFieldErrors faults) {
        for (String list : LISTS) {
            JsonNode alternatives = schema.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                if (!(skipAnyOf && list.equals("anyOf"))) {
                    boolean skip = skipFirst && list.equals("allOf") && i == 0;
                    String place = path + "." + list + "[" + i + "]";
                    alternative(alternatives.get(i), skip, place, faults);
                }
            }
        }
        if (schema.path("not").isObject()) {
            alternative(schema.get("not"), false, path + ".not", faults);
        }
    }

    private static void alternative(
            JsonNode schema, boolean skipAnyOf, String path, SchemaFieldErrors faults) {
        check(schema, skipAnyOf, false, path, faults);
        StructuralSchemaValidation.pattern(schema, path, faults);
        if (schema.path("items").isObject()) {
            alternative(schema.get("items"), false, path + ".items", faults);
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            String place = path + ".properties[" + entry.getKey() + "]";
            alternative(entry.getValue(), false, place, faults);
            if (entry.getKey().equals("metadata")) {
                faults.forbidden(place, "must not be specified in a nested context");
            }
        }
        STRUCTURE.forEach((keyword, reason) -> {
            JsonNode value = schema.path(keyword);
            boolean off = value.isBoolean() && !value.booleanValue();
            boolean always = keyword.equals("additionalProperties") && !value.isMissingNode();
            if (always || !off && UnsupportedSchemaKeywords.isThere(value)) {
                faults.forbidden(path + "." + keyword, reason);
            }
        });
    }

    /** What alternatives of the root speak of has to be declared outside of them. */
    static void declared(JsonNode schema, String path, SchemaFieldErrors faults) {
        declared(schema, schema, path, path, faults);
    }

    private static void declared(
            JsonNode rules, JsonNode schema, String schemaPath, String path, SchemaFieldErrors faults) {
        for (String list : LISTS) {
            JsonNode alternatives = rules.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                String place = path + "." + list + "[" + i + "]";
                parts(alternatives.get(i), schema, schemaPath, place, faults);
            }
        }
        if (rules.path("not").isObject()) {
            parts(rules.get("not"), schema, schemaPath, path + ".not", faults);
        }
    }

    private static void parts(
            JsonNode rules, JsonNode schema, String schemaPath, String path, SchemaFieldErrors faults) {
        if (schema instanceof MissingNode) {
            faults.required(schemaPath, "because it is defined in " + path);
            return;
        }
        declared(rules, schema, schemaPath, path, faults);
        if (rules.path("items").isObject()) {
            parts(
                    rules.get("items"),
                    schema.path("items"),
                    schemaPath + ".items",
                    path + ".items",
                    faults);
        }
        for (Map.Entry<String, JsonNode> entry : rules.path("properties").properties()) {
            String place = ".properties[" + entry.getKey() + "]";
            parts(
                    entry.getValue(),
                    schema.path("properties").path(entry.getKey()),
                    schemaPath + place,
                    path + place,
                    faults);
        }
    }
}
