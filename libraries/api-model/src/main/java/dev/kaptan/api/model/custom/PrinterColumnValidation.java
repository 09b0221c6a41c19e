package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates a CRD's additional printer columns, which {@code kubectl get} shows. */
final class PrinterColumnValidation {

    private static final List<String> TYPES =
            List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

    private PrinterColumnValidation() {}

    static void validate(JsonNode columns, String path, FieldErrors fieldErrors) {
        for (int i = 0; i < columns.size(); i++) {
            validateColumn(columns.get(i), path + "[" + i + "]", fieldErrors);
        }
    }

    private static void validateColumn(JsonNode column, String path, FieldErrors fieldErrors) {
        if (column.path("name").asString("").isEmpty()) {
            fieldErrors.required(path + ".name", "");
        }
        String type = column.path("type").asString("");
        String types = "must be one of " + String.join(",", TYPES);
        if (type.isEmpty()) {
            fieldErrors.required(path + ".type", types);
        } else if (!TYPES.contains(type)) {
            fieldErrors.invalid(path + ".type", type, types);
        }
        String format = column.path("format").asString("");
        if (!format.isEmpty() && !FORMATS.contains(format)) {
            fieldErrors.invalid(
                    path + ".format", format, "must be one of " + String.join(",", FORMATS));
        }
        String jsonPath = column.path("jsonPath").asString("");
        if (jsonPath.isEmpty()) {
            fieldErrors.required(path + ".JSONPath", "");
        } else {
            isSimplePath(jsonPath, path + ".JSONPath", fieldErrors);
        }
    }

    /** Returns whether a JSONPath starts with a dot, and reports an error if it does not. */
    static boolean isSimplePath(String path, String field, FieldErrors fieldErrors) {
        if (!path.startsWith(".")) {
            fieldErrors.invalid(field, path, "must be a simple json path starting with .");
            return false;
        }
        return true;
    }
}
