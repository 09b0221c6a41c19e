package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a CRD's selectable fields, which field selectors may use (KEP-4358). */
final class SelectableFieldValidation {

    private static final int MAX_FIELDS = 8;
    private static final List<String> TYPES = List.of("string", "boolean", "integer");

    private SelectableFieldValidation() {}

    static void validate(VersionField versionField, FieldErrors fieldErrors) {
        JsonNode fields = versionField.value();
        if (fields.size() > MAX_FIELDS) {
            fieldErrors.tooMany(versionField.path(), fields.size(), MAX_FIELDS);
        }
        JsonNode schema = Json.at(versionField.version(), "schema", "openAPIV3Schema");
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            JsonNode jsonPath = fields.get(i).path("jsonPath");
            String field = versionField.path() + "[" + i + "].jsonPath";
            if (jsonPath.asString("").isEmpty()) {
                fieldErrors.required(field, "");
            } else if (!seen.add(jsonPath.asString())) {
                fieldErrors.duplicateValue(field, ErrorValueFormatter.format(jsonPath));
            } else {
                validatePath(jsonPath.asString(), schema, field, fieldErrors);
            }
        }
    }

    private static void validatePath(
            String path, JsonNode schema, String field, FieldErrors fieldErrors) {
        JsonNode place = schema;
        if (path.contains("[")) {
            fieldErrors.invalid(field, path, "is an invalid path: array notation is not allowed");
            return;
        }
        if (!path.startsWith(".")) {
            String start = path.split("\\.", 2)[0];
            fieldErrors.invalid(
                    field, path, "is an invalid path: expected [ or . but got: " + start);
            return;
        }
        for (String name : path.substring(1).split("\\.", -1)) {
            place = place.path("properties").path(name);
        }
        if (place.isMissingNode()) {
            fieldErrors.invalid(field, path, "is an invalid path: does not refer to a valid field");
        } else if (!TYPES.contains(place.path("type").asString(""))) {
            fieldErrors.invalid(
                    field,
                    path,
                    "must point to a field of type string, boolean or integer. Enum string fields"
                            + " and strings with formats are allowed.");
        }
    }
}
