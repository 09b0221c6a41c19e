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
        normalize(object, schema, false);
    }

    /**
     * Like {@link #normalize}, but keeps an empty list in a field that Go always writes. It differs
     * from null until it is stored, so its writer owns it.
     */
    static void normalizeDecoded(ObjectNode object, Schema schema) {
        normalize(object, schema, true);
    }

    /**
     * Drops the empty maps that decoding has kept for an update of immutable fields, unless this is
     * one.
     */
    public static void dropAccepted(ObjectNode object, @Nullable ObjectNode old, Schema schema) {
        if (old == null || !old.path("immutable").equals(object.path("immutable"))) {
            RejectedEmptyFields.inImmutableField(object, schema.definition())
                    .forEach(field -> object.remove(field.name()));
        }
    }

    private static void normalize(ObjectNode object, Schema schema, boolean isDecoded) {
        var rejected = RejectedEmptyFields.of(object, schema.definition());
        addUnset(object, schema, isDecoded);
        var fields = object.properties().iterator();
        while (fields.hasNext()) {
            var field = fields.next();
            JsonNode value = field.getValue();
            if (isEmpty(value) && schema.omitsEmpty(field.getKey())) {
                fields.remove();
            } else if (value.isContainer()) {
                Schema property = schema.property(field.getKey());
                normalizeNested(
                        value,
                        property == null ? schema.additionalProperties() : property,
                        isDecoded);
            }
        }
        rejected.forEach(RejectedEmptyFields.EmptyField::restore);
    }

    /** Storage does not tell an empty list from an unset one, so both become null. */
    private static void addUnset(ObjectNode object, Schema schema, boolean isDecoded) {
        schema.zeroValues()
                .forEach((name, zero) -> {
                    JsonNode value = object.get(name);
                    if (value == null
                            || !isDecoded
                                    && value.isArray()
                                    && value.isEmpty()
                                    && !isEmbedded(schema, name)) {
                        object.set(name, zero.deepCopy());
                    }
                });
    }

    /** Returns whether a field holds JSON of any shape, which Go does not decode. */
    private static boolean isEmbedded(Schema schema, String field) {
        Schema property = schema.property(field);
        return property != null && property.definition().endsWith(".RawExtension");
    }

    private static void normalizeNested(
            JsonNode value, @Nullable Schema schema, boolean isDecoded) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            normalize(object, schema, isDecoded);
        } else {
            value.forEach(element -> normalizeNested(element, schema.items(), isDecoded));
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
