package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The fields that field selectors may name (KEP-4358). */
final class SelectableFieldValidation {

    private static final int MOST = 8;
    private static final List<String> TYPES = List.of("string", "boolean", "integer");

    private SelectableFieldValidation() {}

    static void check(VersionField part, SchemaFieldErrors faults) {
        JsonNode fields = part.value();
        if (fields.size() > MOST) {
            faults.tooMany(part.path(), fields.size(), MOST);
        }
        JsonNode schema = Json.at(part.version(), "schema", "openAPIV3Schema");
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            JsonNode jsonPath = fields.get(i).path("jsonPath");
            String field = part.path() + "[" + i + "].jsonPath";
            if (jsonPath.asString("").isEmpty()) {
                faults.required(field, "");
            } else if (!seen.add(jsonPath.asString())) {
                faults.duplicate(field, jsonPath);
            } else {
                path(jsonPath.asString(), schema, field, faults);
            }
        }
    }

    private static void path(String path, JsonNode schema, String field, SchemaFieldErrors faults) {
        JsonNode place = schema;
        if (path.contains("[")) {
            faults.invalid(field, path, "is an invalid path: array notation is not allowed");
            return;
        }
        if (!path.startsWith(".")) {
            String start = path.split("\\.", 2)[0];
            faults.invalid(field, path, "is an invalid path: expected [ or . but got: " + start);
            return;
        }
        for (String name : path.substring(1).split("\\.", -1)) {
            place = place.path("properties").path(name);
        }
        if (place.isMissingNode()) {
            faults.invalid(field, path, "is an invalid path: does not refer to a valid field");
        } else if (!TYPES.contains(place.path("type").asString(""))) {
            faults.invalid(
                    field,
                    path,
                    "must point to a field of type string, boolean or integer. Enum string fields"
                            + " and strings with formats are allowed.");
        }
    }
}
