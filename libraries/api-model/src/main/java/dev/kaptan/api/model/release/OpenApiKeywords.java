package dev.kaptan.api.model.release;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * Gives a definition the {@code required} and {@code enum} keywords of upstream's OpenAPI
 * documents, which are not what its validation enforces.
 */
public final class OpenApiKeywords {
    private static final Map<String, JsonNode> DECLARED =
            ReleaseApi.resource("published.yaml")
                    .propertyStream()
                    .collect(
                            Collectors.toMap(
                                    type -> ReleaseApi.definition(type.getKey()),
                                    Map.Entry::getValue));

    private OpenApiKeywords() {}

    /** Modifies {@code definition}. */
    public static void apply(String name, ObjectNode definition) {
        JsonNode properties = definition.path("properties");

        JsonNode declared = DECLARED.getOrDefault(name, Json.object());
        if (declared.has("required")) {
            setList(definition, "required", declared.get("required"));
        }
        declared.path("enums")
                .forEachEntry((field, values) -> {
                    if (properties.get(field) instanceof ObjectNode property) {
                        setList(element(property), "enum", values);
                    }
                });
    }

    private static ObjectNode element(ObjectNode property) {
        return property.get(property.has("items") ? "items" : "additionalProperties")
                        instanceof ObjectNode inner
                ? inner
                : property;
    }

    private static void setList(ObjectNode schema, String keyword, JsonNode values) {
        if (values.isEmpty()) {
            schema.remove(keyword);
        } else {
            schema.set(keyword, values.deepCopy());
        }
    }
}
