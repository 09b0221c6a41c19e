package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Whether a value has the type that its schema names. */
final class ValueTypeValidation {

    private ValueTypeValidation() {}

    /** Whether a value has its type at first sight, as nearly all have. */
    static boolean isPlain(StructuralSchema schema, JsonNode value) {
        return !value.isNull() && !schema.intOrString() && name(value).equals(schema.type());
    }

    static void check(StructuralSchema schema, JsonNode value, ErrorLocation site) {
        List<String> types = schema.types();
        String format = schema.rules().format();
        if (types.isEmpty() && format.isEmpty()) {
            return;
        }
        if (value.isNull()) {
            if (!types.isEmpty() && !schema.nullable()) {
                site.wrongType(String.join(",", types), "null");
            }
            return;
        }
        String found = name(value);
        if (fits(types, found, value)) {
            return;
        }
        boolean text = value.isString() || value.isArray();
        boolean numeric = types.contains("number") || types.contains("integer");
        String own = format(value);
        if (!format.isEmpty() && !text && !own.equals(format)) {
            site.wrongType(format, own);
        } else if (format.isEmpty() || numeric || !text) {
            site.wrongType(String.join(",", types), found);
        }
    }

    private static boolean fits(List<String> types, String found, JsonNode value) {
        return types.contains(found)
                || found.equals("integer") && types.contains("number")
                || found.equals("number")
                        && types.contains("integer")
                        && GoNumber.isWhole(value.doubleValue());
    }

    private static String name(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case NUMBER -> GoNumber.isInteger(value) ? "integer" : "number";
            case BOOLEAN -> "boolean";
            case ARRAY -> "array";
            default -> "object";
        };
    }

    private static String format(JsonNode value) {
        if (!value.isNumber()) {
            return "";
        }
        return GoNumber.isInteger(value) ? "int64" : "float64";
    }
}
