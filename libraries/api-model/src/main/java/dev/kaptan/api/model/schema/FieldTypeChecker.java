package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.Map;

/** Checks that values have the types of their fields, as upstream's typed decoding does. */
public final class FieldTypeChecker {

    private FieldTypeChecker() {}

    /**
     * @throws TypeMismatchException for the first value that does not fit
     */
    public static void check(ObjectNode tree, Schema schema) {
        object(tree, schema, new GoFieldLocation("", ""));
    }

    /**
     * Where a value is.
     *
     * @param struct name of the type whose field it is
     * @param path names of the fields from the root, without indices, as Go says it
     */
    private record GoFieldLocation(String struct, String path) {
        GoFieldLocation field(String type, String name) {
            return new GoFieldLocation(type, path.isEmpty() ? name : path + "." + name);
        }
    }

    private static void value(JsonNode value, Schema schema, GoFieldLocation place) {
        if (value.isNull()) {
            return;
        }
        switch (schema.type()) {
            case OBJECT -> object(value, schema, place);
            case ARRAY -> array(value, schema, place);
            case STRING -> string(value, schema, place);
            case INTEGER -> integer(value, schema, place);
            case NUMBER -> require(value.isNumber(), value, schema, place);
            case BOOLEAN -> require(value.isBoolean(), value, schema, place);
            case ANY -> {
                if (schema.intOrString()) {
                    intOrString(value, schema, place);
                }
            }
        }
    }

    private static void object(JsonNode value, Schema schema, GoFieldLocation place) {
        require(value.isObject(), value, schema, place);
        String struct = GoTypeNames.simple(schema.definition());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            Schema property = schema.property(entry.getKey());
            if (property != null) {
                value(entry.getValue(), property, place.field(struct, entry.getKey()));
            } else {
                mapValue(entry.getValue(), schema.additionalProperties(), place);
            }
        }
    }

    private static void mapValue(JsonNode value, @Nullable Schema schema, GoFieldLocation place) {
        if (schema != null) {
            value(value, schema, place);
        }
    }

    private static void array(JsonNode value, Schema schema, GoFieldLocation place) {
        require(value.isArray(), value, schema, place);
        Schema items = schema.items();
        if (items != null) {
            value.forEach(element -> value(element, items, place));
        }
    }

    private static void string(JsonNode value, Schema schema, GoFieldLocation place) {
        if (GoTypeNames.simple(schema.definition()).equals("Quantity")) {
            quantity(value);
            return;
        }
        require(value.isString(), value, schema, place);
        switch (schema.format()) {
            case "date-time" -> GoTime.check(value.asString(), schema.definition());
            case "byte" -> GoBase64.check(value.asString());
            default -> {}
        }
    }

    private static void quantity(JsonNode value) {
        try {
            Quantity.parse(Canonicalizer.quantityText(value));
        } catch (IllegalArgumentException e) {
            throw new TypeMismatchException(String.valueOf(e.getMessage()));
        }
    }

    private static void integer(JsonNode value, Schema schema, GoFieldLocation place) {
        require(value.isNumber(), value, schema, place);
        BigDecimal number = value.decimalValue();
        boolean whole = value.isIntegralNumber();
        int bits = schema.format().equals("int32") ? 31 : 63;
        if (!whole || number.toBigInteger().bitLength() > bits) {
            throw mismatch("number " + value.asString(), schema, place);
        }
    }

    private static void intOrString(JsonNode value, Schema schema, GoFieldLocation place) {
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
        require(value.isString(), value, schema, place);
    }

    private static void require(boolean fits, JsonNode value, Schema schema, GoFieldLocation place) {
        if (!fits) {
            throw mismatch(TypeMismatchException.jsonType(value), schema, place);
        }
    }

    private static TypeMismatchException mismatch(String found, Schema schema, GoFieldLocation place) {
        String type = GoTypeNames.of(schema);
        if (place.path().isEmpty()) {
            return new TypeMismatchException(
                    "json: cannot unmarshal " + found + " into Go value of type " + type);
        }
        return new TypeMismatchException(
                "json: cannot unmarshal %s into Go struct field %s.%s of type %s"
                        .formatted(found, place.struct(), place.path(), type));
    }
}
