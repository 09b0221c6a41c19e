package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates that a value has the type that its schema specifies. */
final class ValueTypeValidation {

    private ValueTypeValidation() {}

    /**
     * Fast path: returns whether the value has exactly the schema's type, as almost all values do.
     */
    static boolean hasExactType(StructuralSchema schema, JsonNode value) {
        return !value.isNull() && !schema.intOrString() && typeName(value).equals(schema.type());
    }

    static void validate(
            StructuralSchema schema, JsonNode value, FieldErrorReporter errorLocation) {
        List<String> types = schema.types();
        String format = schema.rules().format();
        if (types.isEmpty() && format.isEmpty()) {
            return;
        }
        if (value.isNull()) {
            if (!types.isEmpty() && !schema.nullable()) {
                errorLocation.wrongType(String.join(",", types), "null");
            }
            return;
        }
        String found = typeName(value);
        if (fits(types, found, value)) {
            return;
        }
        boolean text = value.isString() || value.isArray();
        boolean numeric = types.contains("number") || types.contains("integer");
        String own = format(value);
        if (!format.isEmpty() && !text && !own.equals(format)) {
            errorLocation.wrongType(format, own);
        } else if (format.isEmpty() || numeric || !text) {
            errorLocation.wrongType(String.join(",", types), found);
        }
    }

    private static boolean fits(List<String> types, String found, JsonNode value) {
        return types.contains(found)
                || found.equals("integer") && types.contains("number")
                || found.equals("number")
                        && types.contains("integer")
                        && GoNumberClassifier.isWhole(value.doubleValue());
    }

    private static String typeName(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case NUMBER -> GoNumberClassifier.isInteger(value) ? "integer" : "number";
            case BOOLEAN -> "boolean";
            case ARRAY -> "array";
            default -> "object";
        };
    }

    private static String format(JsonNode value) {
        if (!value.isNumber()) {
            return "";
        }
        return GoNumberClassifier.isInteger(value) ? "int64" : "float64";
    }
}
