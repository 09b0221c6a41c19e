package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Lists the fields whose zero value differs from unset, such as Go pointer fields. Protobuf
 * descriptors do not distinguish them from {@code omitempty} fields.
 */
final class SignificantZeroValueFields {

    private final Map<String, Set<String>> pointers = new HashMap<>();

    /**
     * Creates an instance from the content of {@code zero-values.yaml}.
     *
     * @param pointersByType the field names by simple type name ({@code PodSpec}), qualified with
     *     group and version if two types share the name ({@code core.v1.EndpointPort})
     */
    SignificantZeroValueFields(ObjectNode pointersByType) {
        pointersByType
                .properties()
                .forEach(type -> {
                    var fields = new HashSet<String>();
                    type.getValue().forEach(field -> fields.add(field.asString()));
                    pointers.put(type.getKey(), fields);
                });
    }

    /**
     * Adds {@code x-kaptan-omitempty} to a schema, listing the fields that upstream omits when
     * empty. Struct fields are never listed, because a value such as {@code emptyDir: {}} is
     * significant.
     */
    void addOmitted(String definition, ObjectNode schema) {
        var omitted = JsonNodeFactory.instance.arrayNode();
        for (var property : schema.path("properties").properties()) {
            JsonNode value = property.getValue();
            boolean map = value.has("additionalProperties");
            boolean plain = value.has("type") && !value.path("type").asString().equals("object");
            if ((map || plain)
                    && !isSignificant(definition, property.getKey(), schema.path("required"))) {
                omitted.add(property.getKey());
            }
        }
        if (!omitted.isEmpty()) {
            schema.set("x-kaptan-omitempty", omitted);
        }
    }

    boolean isSignificant(String message, String field, JsonNode required) {
        var type = pointers.get(qualifiedName(message));
        var known = type == null ? pointers.get(OpenApiDefinitionNames.simpleName(message)) : type;
        return known != null && known.contains(field)
                || required.valueStream().anyMatch(name -> name.asString().equals(field));
    }

    /** Returns the {@code group.version.Type} suffix of a full type name. */
    private static String qualifiedName(String name) {
        var parts = name.split("\\.");
        return String.join(".", Arrays.copyOfRange(parts, parts.length - 3, parts.length));
    }
}
