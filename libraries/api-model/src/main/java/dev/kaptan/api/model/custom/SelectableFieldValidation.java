package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a CRD's selectable fields, which field selectors may use (KEP-4358). */
final class SelectableFieldValidation {

    private static final int MAX_FIELDS = 8;
    private static final List<String> TYPES = List.of("string", "boolean", "integer");

    private SelectableFieldValidation() {}

    static void validate(VersionField versionField) {
        Field fields = versionField.value();
        fields.limitItems(MAX_FIELDS);
        JsonNode schema = Json.at(versionField.version(), "schema", "openAPIV3Schema");
        Set<String> seen = new HashSet<>();
        for (Field field : fields.items()) {
            Field path = field.get("jsonPath");
            if (path.isEmpty()) {
                path.required("");
            } else if (validatePath(path, schema)) {
                path.requireNew(seen);
            }
        }
    }

    /** Returns whether the path refers to a field. */
    private static boolean validatePath(Field field, JsonNode schema) {
        String path = field.text();
        JsonNode place = schema;
        if (path.contains("[")) {
            field.invalid("is an invalid path: array notation is not allowed");
            return false;
        }
        if (!path.startsWith(".")) {
            String start = path.split("\\.", 2)[0];
            field.invalid("is an invalid path: expected [ or . but got: " + start);
            return false;
        }
        for (String name : path.substring(1).split("\\.", -1)) {
            place = place.path("properties").path(name);
        }
        if (place.isMissingNode()) {
            field.invalid("is an invalid path: does not refer to a valid field");
        } else if (!TYPES.contains(place.path("type").asString(""))) {
            field.invalid(
                    "must point to a field of type string, boolean or integer. Enum string fields"
                            + " and strings with formats are allowed.");
        }
        return !place.isMissingNode();
    }
}
