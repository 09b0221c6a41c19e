package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.status.FieldErrors;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Validates values against the enums that a schema declares. */
public final class EnumValidation {

    private EnumValidation() {}

    public static void validate(ObjectNode tree, Schema schema, FieldErrors errors) {
        validateObject(tree, schema, "", errors);
    }

    private static void validateObject(
            JsonNode tree, Schema schema, String path, FieldErrors errors) {
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            Schema property = schema.property(entry.getKey());
            // A required field that is unset is the concern of the rules that know whether it may
            // be.
            if (property != null
                    && !entry.getValue().equals(schema.zeroValues().get(entry.getKey()))) {
                String child = path.isEmpty() ? entry.getKey() : path + "." + entry.getKey();
                validateValue(entry.getValue(), property, child, errors);
            }
        }
    }

    private static void validateValue(
            JsonNode value, @Nullable Schema schema, String path, FieldErrors errors) {
        if (schema == null || value.isNull()) {
            return;
        }
        if (value.isObject()) {
            validateObject(value, schema, path, errors);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                validateValue(value.get(i), schema.items(), path + "[" + i + "]", errors);
            }
        } else {
            validateScalar(value, schema.enumeration(), path, errors);
        }
    }

    private static void validateScalar(
            JsonNode value, List<JsonNode> allowed, String path, FieldErrors errors) {
        if (!allowed.isEmpty() && !allowed.contains(value)) {
            errors.notSupported(
                    path, value.asString(""), allowed.stream().map(JsonNode::asString).toList());
        }
    }
}
