package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Map;

/** Validates values against the enums that a schema declares. */
public final class EnumValidation {

    private EnumValidation() {}

    public static void validate(Field field, @Nullable Schema schema) {
        if (schema == null || !field.isSet()) {
            return;
        }
        if (field.isObject()) {
            for (Map.Entry<String, JsonNode> entry : field.value().properties()) {
                // A required field that is unset is the concern of the rules that know whether it
                // may be.
                if (!entry.getValue().equals(schema.zeroValues().get(entry.getKey()))
                        && !isEmptyReclaimPolicy(entry)) {
                    validate(field.get(entry.getKey()), schema.property(entry.getKey()));
                }
            }
        } else if (field.value().isArray()) {
            field.items().forEach(item -> validate(item, schema.items()));
        } else if (!schema.enumeration().isEmpty()
                && !schema.enumeration().contains(field.value())) {
            field.requireOneOf(schema.enumeration().stream().map(JsonNode::asString).toList());
        }
    }

    /** Upstream does not validate an empty {@code reclaimPolicy} of a StorageClass. */
    private static boolean isEmptyReclaimPolicy(Map.Entry<String, JsonNode> field) {
        return field.getKey().equals("reclaimPolicy") && field.getValue().asString("").isEmpty();
    }
}
