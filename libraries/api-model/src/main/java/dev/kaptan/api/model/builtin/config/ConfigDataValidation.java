package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Validation shared by ConfigMaps and Secrets: keys, size and immutability. */
final class ConfigDataValidation {

    /** Upstream's limit on the total size of the values in a ConfigMap or Secret. */
    static final long MAX_BYTES = 1024 * 1024;

    private ConfigDataValidation() {}

    /** Validates all keys and returns the total size of the values in bytes. */
    static long validateKeys(JsonNode data, String path, FieldErrors errors) {
        long size = 0;
        for (Map.Entry<String, JsonNode> entry : data.properties()) {
            String key = entry.getKey();
            errors.invalid(path + "[" + key + "]", key, NameValidation.configKey(key));
            size += sizeInBytes(entry.getValue().asString(""), path);
        }
        return size;
    }

    private static long sizeInBytes(String value, String path) {
        return path.equals("data") || path.equals("stringData")
                ? value.getBytes(StandardCharsets.UTF_8).length
                : decodedLength(value);
    }

    /** Returns the decoded length of a base64 string in bytes. */
    static long decodedLength(String base64) {
        int padding = base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0;
        return base64.length() / 4L * 3 - padding;
    }

    static void validateImmutable(
            ObjectNode object, ObjectNode old, List<String> fields, FieldErrors errors) {
        if (!old.path("immutable").asBoolean(false)) {
            return;
        }
        if (!object.path("immutable").asBoolean(false)) {
            errors.forbidden("immutable", "field is immutable when `immutable` is set");
        }
        for (String field : fields) {
            if (!SemanticEquality.isEqual(object.get(field), old.get(field))) {
                errors.forbidden(field, "field is immutable when `immutable` is set");
            }
        }
    }
}
