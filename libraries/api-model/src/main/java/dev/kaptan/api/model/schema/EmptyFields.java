package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives an object of a built-in kind the empty fields that Go's JSON encoder would write, and no
 * others. For example, a container always has {@code resources}, and never an empty {@code args}.
 * Objects in this form are equal exactly if upstream's are.
 */
public final class EmptyFields {
    private EmptyFields() {}

    /** Modifies {@code object} and everything in it. */
    public static void normalize(ObjectNode object, Schema schema) {
        addUnset(object, schema);
        var fields = object.properties().iterator();
        while (fields.hasNext()) {
            var field = fields.next();
            JsonNode value = field.getValue();
            if (isEmpty(value) && schema.omitsEmpty(field.getKey())) {
                fields.remove();
            } else if (value.isContainer()) {
                Schema property = schema.property(field.getKey());
                normalizeNested(value, property == null ? schema.additionalProperties() : property);
            }
        }
    }

    /** Storage does not tell an empty list from an unset one, so both become null. */
    private static void addUnset(ObjectNode object, Schema schema) {
        schema.zeroValues()
                .forEach((name, zero) -> {
                    JsonNode value = object.get(name);
                    if (value == null || value.isArray() && value.isEmpty()) {
                        object.set(name, zero.deepCopy());
                    }
                });
    }

    private static void normalizeNested(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            normalize(object, schema);
        } else {
            value.forEach(element -> normalizeNested(element, schema.items()));
        }
    }

    private static boolean isEmpty(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> value.stringValue().isEmpty();
            case BOOLEAN -> !value.booleanValue();
            case NUMBER -> value.doubleValue() == 0;
            default -> value.isEmpty();
        };
    }
}
