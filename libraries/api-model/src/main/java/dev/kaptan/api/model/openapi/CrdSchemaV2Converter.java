package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Converts CRD schemas to Swagger 2.0, which cannot express all their features. Such features are
 * loosened or dropped, so that client-side validation never rejects a valid object.
 */
final class CrdSchemaV2Converter {

    private static final List<String> UNSUPPORTED =
            List.of("allOf", "anyOf", "oneOf", "not", "nullable");
    private static final List<String> STRUCTURE =
            List.of("properties", "items", "additionalProperties", "required");

    private CrdSchemaV2Converter() {}

    static ObjectNode convert(ObjectNode schema) {
        if (schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)) {
            ObjectNode open = Json.object().put("type", "object");
            open.set(
                    "x-kubernetes-group-version-kind",
                    schema.path("x-kubernetes-group-version-kind"));
            return open;
        }
        return converted(schema);
    }

    private static ObjectNode converted(JsonNode source) {
        ObjectNode schema = Json.object();
        for (Map.Entry<String, JsonNode> entry : source.properties()) {
            JsonNode value = entry.getValue();
            switch (entry.getKey()) {
                case "properties" -> {
                    ObjectNode properties = schema.putObject("properties");
                    value.properties()
                            .forEach(each ->
                                    properties.set(each.getKey(), converted(each.getValue())));
                }
                case "items", "additionalProperties" ->
                        schema.set(entry.getKey(), value.isObject() ? converted(value) : value);
                default -> schema.set(entry.getKey(), value);
            }
        }
        if (source.path("nullable").asBoolean(false)) {
            schema.remove("type");
            schema.remove(STRUCTURE);
        }
        if (source.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)) {
            schema.remove(STRUCTURE);
        }
        return schema.remove(UNSUPPORTED);
    }
}
