package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** The columns that {@code kubectl get} prints. */
final class PrinterColumnValidation {

    private static final List<String> TYPES =
            List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

    private PrinterColumnValidation() {}

    static void check(JsonNode columns, String path, SchemaFieldErrors faults) {
        for (int i = 0; i < columns.size(); i++) {
            column(columns.get(i), path + "[" + i + "]", faults);
        }
    }

    private static void column(JsonNode column, String path, SchemaFieldErrors faults) {
        if (column.path("name").asString("").isEmpty()) {
            faults.required(path + ".name", "");
        }
        String type = column.path("type").asString("");
        String types = "must be one of " + String.join(",", TYPES);
        if (type.isEmpty()) {
            faults.required(path + ".type", types);
        } else if (!TYPES.contains(type)) {
            faults.invalid(path + ".type", type, types);
        }
        String format = column.path("format").asString("");
        if (!format.isEmpty() && !FORMATS.contains(format)) {
            faults.invalid(path + ".format", format, "must be one of " + String.join(",", FORMATS));
        }
        String jsonPath = column.path("jsonPath").asString("");
        if (jsonPath.isEmpty()) {
            faults.required(path + ".JSONPath", "");
        } else {
            isSimplePath(jsonPath, path + ".JSONPath", faults);
        }
    }

    /** Whether a path that is not empty starts with a dot; reports it where it does not. */
    static boolean isSimplePath(String path, String field, SchemaFieldErrors faults) {
        if (!path.startsWith(".")) {
            faults.invalid(field, path, "must be a simple json path starting with .");
            return false;
        }
        return true;
    }
}
