package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Converts Swagger 2.0 definitions to OpenAPI 3.0 component schemas. */
final class OpenApiV3SchemaConverter {

    static final String REF = "#/components/schemas/";

    private OpenApiV3SchemaConverter() {}

    static ObjectNode of(String name, ObjectNode definition) {
        ObjectNode schema = convert(definition);
        if (name.endsWith(".IntOrString")) {
            alternatives(schema, "integer", "string");
        } else if (name.endsWith(".Quantity")) {
            alternatives(schema, "string", "number");
        }
        return schema;
    }

    private static void alternatives(ObjectNode schema, String one, String other) {
        schema.remove("type");
        schema.putArray("oneOf").add(type(one)).add(type(other));
    }

    private static ObjectNode type(String name) {
        return Json.object().put("type", name);
    }

    static ObjectNode convert(JsonNode source) {
        ObjectNode schema = Json.object();
        for (Map.Entry<String, JsonNode> entry : source.properties()) {
            JsonNode value = entry.getValue();
            switch (entry.getKey()) {
                case "$ref" -> {}
                case "properties" -> {
                    ObjectNode properties = schema.putObject("properties");
                    value.properties()
                            .forEach(each ->
                                    properties.set(each.getKey(), convert(each.getValue())));
                }
                case "items", "additionalProperties" ->
                        schema.set(entry.getKey(), value.isObject() ? convert(value) : value);
                default -> schema.set(entry.getKey(), value);
            }
        }
        setReference(schema, source.path("$ref").asString(""));
        return schema;
    }

    /**
     * Sets a schema's {@code $ref}. Wraps it in {@code allOf} if the schema has other keywords,
     * which OpenAPI 3.0 does not allow next to it.
     */
    private static void setReference(ObjectNode schema, String ref) {
        if (ref.isEmpty()) {
            return;
        }
        String target = REF + ref.substring(ref.lastIndexOf('/') + 1);
        if (schema.isEmpty()) {
            schema.put("$ref", target);
        } else {
            schema.putArray("allOf").addObject().put("$ref", target);
        }
    }
}
