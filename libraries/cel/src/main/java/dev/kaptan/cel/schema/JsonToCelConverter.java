package dev.kaptan.cel.schema;

import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.helpers.time.GoTimestamps;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Base64;
import java.util.Objects;

/** Converts JSON to CEL values. Nested values are converted on access. */
public final class JsonToCelConverter {

    private JsonToCelConverter() {}

    /** Converts JSON without a schema: objects become maps, and numbers become int or double. */
    public static Object of(JsonNode json) {
        return switch (json.getNodeType()) {
            case NULL, MISSING -> CelNull.NULL;
            case BOOLEAN -> json.booleanValue();
            case NUMBER -> number(json);
            case ARRAY -> new JsonList(json, null);
            case OBJECT -> new JsonMap(json, null);
            default -> json.asString();
        };
    }

    /** Converts JSON to a CEL value of the given type, or without a schema if the type is null. */
    static Object of(JsonNode json, @Nullable SchemaType type) {
        return type == null ? of(json) : typed(json, type);
    }

    private static Object number(JsonNode json) {
        return json.isIntegralNumber() && json.canConvertToLong()
                ? json.longValue()
                : (Object) json.doubleValue();
    }

    private static Object typed(JsonNode json, SchemaType type) {
        if (json.isNull()) {
            if (type.nullable()) {
                return CelNull.NULL;
            }
            throw new CelException("invalid data, got null for schema with nullable=false");
        }
        DeclaredType declared = type.declared();
        return switch (declared.kind()) {
            case SCALAR -> scalar(json, declared.name());
            case LIST ->
                    switch (type.listType()) {
                        case ATOMIC -> new JsonList(json, element(type));
                        case SET -> new JsonSet(new JsonList(json, element(type)));
                        case MAP ->
                                new JsonKeyedList(
                                        new JsonList(json, element(type)), type.mapKeys());
                    };
            case MAP -> new JsonMap(json, element(type));
            case OBJECT -> new JsonObject(json, type);
            case DYNAMIC, OPTIONAL, NAMED -> of(json);
        };
    }

    private static SchemaType element(SchemaType type) {
        return Objects.requireNonNull(type.element());
    }

    private static Object scalar(JsonNode json, String type) {
        try {
            return switch (type) {
                case "int" -> json.isNumber() ? json.longValue() : typeMismatch(json, type);
                case "double" -> json.isNumber() ? json.doubleValue() : typeMismatch(json, type);
                case "bool" -> json.isBoolean() ? json.booleanValue() : typeMismatch(json, type);
                case "bytes" -> new BytesValue(Base64.getDecoder().decode(json.asString()));
                case "google.protobuf.Duration" -> GoDuration.parse(json.asString());
                case "google.protobuf.Timestamp" -> timestamp(json.asString());
                default -> json.isString() ? json.stringValue() : typeMismatch(json, type);
            };
        } catch (IllegalArgumentException e) {
            throw new CelException("invalid data, " + e.getMessage());
        }
    }

    private static Object typeMismatch(JsonNode json, String type) {
        throw new CelException(
                "invalid data, expected " + type + ", got " + json.getNodeType().name());
    }

    private static Object timestamp(String text) {
        return GoTimestamps.parse(
                text.length() == "2020-01-01".length() ? text + "T00:00:00Z" : text);
    }
}
