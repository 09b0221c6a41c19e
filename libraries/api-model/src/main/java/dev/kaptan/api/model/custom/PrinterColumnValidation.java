package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates a CRD's additional printer columns, which {@code kubectl get} shows. */
final class PrinterColumnValidation {

    private static final List<String> TYPES =
            List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

    private PrinterColumnValidation() {}

    static void validate(Field columns) {
        columns.items().forEach(PrinterColumnValidation::validateColumn);
    }

    private static void validateColumn(Field column) {
        column.get("name").require();
        Field type = column.get("type");
        String types = "must be one of " + String.join(",", TYPES);
        type.require(types);
        type.invalidIf(!type.isEmpty() && !TYPES.contains(type.text()), types);
        Field format = column.get("format");
        format.invalidIf(
                !format.isEmpty() && !FORMATS.contains(format.text()),
                "must be one of " + String.join(",", FORMATS));
        Field path = column.get("jsonPath").reportedAt(column.get("JSONPath"));
        if (path.isEmpty()) {
            path.required("");
        } else {
            isSimplePath(path);
        }
    }

    /** Returns whether a JSONPath starts with a dot, and reports an error if it does not. */
    static boolean isSimplePath(Field path) {
        boolean isSimple = path.text().startsWith(".");
        path.invalidIf(!isSimple, "must be a simple json path starting with .");
        return isSimple;
    }
}
