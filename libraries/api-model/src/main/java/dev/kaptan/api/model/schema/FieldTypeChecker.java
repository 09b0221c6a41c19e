package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.Map;

/** Checks that values have the types of their fields, as upstream's typed decoding does. */
public final class FieldTypeChecker {

    private FieldTypeChecker() {}

    /**
     * Checks the types of all values in an object.
     *
     * @throws TypeMismatchException for the first value of the wrong type
     */
    public static void check(ObjectNode tree, Schema schema) {
        checkObject(tree, schema, new GoFieldLocation("", ""));
    }

    /**
     * The location of a value in Go's error messages.
     *
     * @param struct the name of the type that declares the field
     * @param path the field names from the root, without indexes
     */
    private record GoFieldLocation(String struct, String path) {
        GoFieldLocation field(String type, String name) {
            return new GoFieldLocation(type, path.isEmpty() ? name : path + "." + name);
        }
    }

    private static void checkValue(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        if (value.isNull() || schema.definition().endsWith(".RawExtension")) {
            checkUntyped(value);
            return;
        }
        switch (schema.type()) {
            case OBJECT -> checkObject(value, schema, fieldLocation);
            case ARRAY -> checkArray(value, schema, fieldLocation);
            case STRING -> checkString(value, schema, fieldLocation);
            case INTEGER -> checkInteger(value, schema, fieldLocation);
            case NUMBER -> checkNumber(value, schema, fieldLocation);
            case BOOLEAN -> require(value.isBoolean(), value, schema, fieldLocation);
            case ANY -> {
                if (schema.intOrString()) {
                    checkIntOrString(value, schema, fieldLocation);
                } else {
                    checkUntyped(value);
                }
            }
        }
    }

    private static void checkObject(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        require(value.isObject(), value, schema, fieldLocation);
        String struct = GoTypeNames.simpleName(schema.definition());
        Schema mapValues = schema.additionalProperties();
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            Schema property = schema.property(entry.getKey());
            if (property != null) {
                checkValue(entry.getValue(), property, fieldLocation.field(struct, entry.getKey()));
            } else if (mapValues != null) {
                checkValue(entry.getValue(), mapValues, fieldLocation);
            } else if (schema.preservesUnknownFields()) {
                checkUntyped(entry.getValue());
            }
        }
    }

    private static void checkArray(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        require(value.isArray(), value, schema, fieldLocation);
        Schema items = schema.items();
        if (items != null) {
            value.forEach(element -> checkValue(element, items, fieldLocation));
        }
    }

    private static void checkString(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        if (GoTypeNames.simpleName(schema.definition()).equals("Quantity")) {
            checkQuantity(value);
            return;
        }
        require(value.isString(), value, schema, fieldLocation);
        switch (schema.format()) {
            case "date-time" -> GoTimestampValidator.check(value.asString(), schema.definition());
            case "byte" -> GoBase64.check(value.asString());
            default -> {}
        }
    }

    private static void checkQuantity(JsonNode value) {
        try {
            Quantity.parse(FieldValueCanonicalizer.quantityText(value));
        } catch (IllegalArgumentException e) {
            throw new TypeMismatchException(String.valueOf(e.getMessage()));
        }
    }

    private static void checkNumber(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        require(value.isNumber(), value, schema, fieldLocation);
        if (GoValueNormalizer.exceedsFloat64(value)) {
            var number = GoValueNormalizer.format(value.decimalValue());
            throw mismatch("number " + number, value, schema, fieldLocation);
        }
    }

    /** Checks JSON of any shape, whose numbers Go reads as {@code float64}. */
    private static void checkUntyped(JsonNode value) {
        if (value.isNumber() && GoValueNormalizer.exceedsFloat64(value)) {
            throw new TypeMismatchException(GoValueNormalizer.rangeError(value));
        }
        value.forEach(FieldTypeChecker::checkUntyped);
    }

    private static void checkInteger(JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        require(value.isNumber(), value, schema, fieldLocation);
        BigDecimal number = value.decimalValue();
        boolean whole = value.isIntegralNumber();
        int bits = schema.format().equals("int32") ? 31 : 63;
        if (!whole || number.toBigInteger().bitLength() > bits) {
            throw mismatch("number " + value.asString(), value, schema, fieldLocation);
        }
    }

    private static void checkIntOrString(
            JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        if (value.isNumber()) {
            if (!value.isIntegralNumber() || !value.canConvertToInt()) {
                throw new TypeMismatchException(
                        "json: cannot unmarshal number "
                                + value.asString()
                                + " into Go value of type int32");
            }
            return;
        }
        if (!value.isString()) {
            throw new TypeMismatchException(
                    "json: cannot unmarshal %s into Go value of type int32"
                            .formatted(TypeMismatchException.jsonType(value)));
        }
        require(value.isString(), value, schema, fieldLocation);
    }

    private static void require(
            boolean fits, JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        if (!fits) {
            throw mismatch(TypeMismatchException.jsonType(value), value, schema, fieldLocation);
        }
    }

    private static TypeMismatchException mismatch(
            String found, JsonNode value, Schema schema, GoFieldLocation fieldLocation) {
        String target =
                fieldLocation.path().isEmpty()
                        ? "value"
                        : "struct field " + fieldLocation.struct() + "." + fieldLocation.path();
        return new TypeMismatchException(
                "json: cannot unmarshal %s into Go %s of type %s"
                        .formatted(found, target, GoTypeNames.of(schema)),
                conversionMessage(value, schema));
    }

    private static String conversionMessage(JsonNode value, Schema schema) {
        String found =
                switch (value.getNodeType()) {
                    case OBJECT -> "map";
                    case ARRAY -> "slice";
                    case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
                    default -> TypeMismatchException.jsonType(value);
                };
        String type = GoTypeNames.of(schema);
        if (type.startsWith("[]") || type.startsWith("map[")) {
            return "cannot restore %s from %s"
                    .formatted(type.startsWith("[]") ? "slice" : "map", found);
        }
        if (schema.type() == Schema.ValueType.OBJECT) {
            return "cannot restore struct from: " + found;
        }
        // Go can convert an integer to a string and a float to an integer, but upstream does not.
        return found.equals(type.equals("string") ? "int64" : "float64") && !type.equals("bool")
                ? "cannot convert %s to %s".formatted(found, type)
                : "unrecognized type: " + type;
    }
}
