package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Validation shared by ConfigMaps and Secrets: keys, size and immutability. */
final class ConfigDataValidation {

    /** Upstream's limit on the total size of the values in a ConfigMap or Secret. */
    static final long MAX_BYTES = 1024 * 1024;

    private ConfigDataValidation() {}

    /** Validates all keys and returns the total size of the values in bytes. */
    static long validateKeys(Field data, boolean isBase64) {
        long size = 0;
        for (String key : data.keys()) {
            Field entry = data.key(key);
            entry.check(key, NameValidation::configKey);
            size +=
                    isBase64
                            ? decodedLength(entry.text())
                            : entry.text().getBytes(StandardCharsets.UTF_8).length;
        }
        return size;
    }

    /** Returns the decoded length of a base64 string in bytes. */
    private static long decodedLength(String base64) {
        int padding = base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0;
        return base64.length() / 4L * 3 - padding;
    }

    static void validateImmutable(Field object, Field old, List<String> fields) {
        if (!old.get("immutable").flag()) {
            return;
        }
        String detail = "field is immutable when `immutable` is set";
        object.get("immutable").forbiddenIf(!object.get("immutable").flag(), detail);
        for (String field : fields) {
            object.get(field).forbiddenIf(object.get(field).differsFrom(old.get(field)), detail);
        }
    }
}
