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
 * Which fields mean something when they are zero or empty. Go writes a zero into protobuf for a
 * plain field that JSON omits and for a pointer that JSON keeps; descriptors do not tell them
 * apart.
 */
final class SignificantZeroValues {

    private final Map<String, Set<String>> pointers = new HashMap<>();

    /**
     * @param pointersByType names of such fields, by simple type name ({@code PodSpec}), or by that
     *     with group and version where two types share it ({@code core.v1.EndpointPort})
     */
    SignificantZeroValues(ObjectNode pointersByType) {
        pointersByType
                .properties()
                .forEach(type -> {
                    var fields = new HashSet<String>();
                    type.getValue().forEach(field -> fields.add(field.asString()));
                    pointers.put(type.getKey(), fields);
                });
    }

    /**
     * Names the fields of a definition that upstream leaves out when they are empty, in {@code
     * x-kaptan-omitempty}. Objects are never left out: {@code emptyDir: {}} is a choice.
     */
    void addOmitted(String definition, ObjectNode schema) {
        var omitted = JsonNodeFactory.instance.arrayNode();
        for (var property : schema.path("properties").properties()) {
            JsonNode value = property.getValue();
            boolean map = value.has("additionalProperties");
            boolean plain = value.has("type") && !value.path("type").asString().equals("object");
            if ((map || plain) && !matter(definition, property.getKey(), schema.path("required"))) {
                omitted.add(property.getKey());
            }
        }
        if (!omitted.isEmpty()) {
            schema.set("x-kaptan-omitempty", omitted);
        }
    }

    boolean matter(String message, String field, JsonNode required) {
        var type = pointers.get(qualified(message));
        var known = type == null ? pointers.get(OpenApiDefinitionNames.simple(message)) : type;
        return known != null && known.contains(field)
                || required.valueStream().anyMatch(name -> name.asString().equals(field));
    }

    /** The last three parts of a name. */
    private static String qualified(String name) {
        var parts = name.split("\\.");
        return String.join(".", Arrays.copyOfRange(parts, parts.length - 3, parts.length));
    }
}
