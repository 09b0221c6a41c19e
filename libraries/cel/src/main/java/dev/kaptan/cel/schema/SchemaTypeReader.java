package dev.kaptan.cel.schema;

import dev.kaptan.cel.schema.SchemaType.Field;
import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives CEL types from schemas. As upstream, the size of a value without a declared maximum is
 * bounded by what fits in a 3 MiB request.
 */
final class SchemaTypeReader {

    static final long MAX_REQUEST_BYTES = 3 * 1024 * 1024;
    private static final long MAX_STRING_BYTES = MAX_REQUEST_BYTES - 2;
    private static final int BYTES_IN_CHARACTER = 4;

    private SchemaTypeReader() {}

    static @Nullable SchemaType read(ObjectNode schema, String name, boolean resource) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean(false)) {
            return simple(
                    schema,
                    DeclaredType.dynamic(
                            schema.has("maxLength") ? maxStringSize(schema) : MAX_STRING_BYTES));
        }
        ObjectNode whole = resource && !declaresMetadata(schema) ? withMetadata(schema) : schema;
        return switch (whole.path("type").asString("")) {
            case "array" -> list(whole, name);
            case "object" ->
                    whole.path("additionalProperties") instanceof ObjectNode values
                            ? map(whole, values, name)
                            : object(whole, name);
            case "string" -> simple(whole, text(whole));
            case "boolean" -> simple(whole, DeclaredType.BOOL);
            case "number" -> simple(whole, DeclaredType.DOUBLE);
            case "integer" -> simple(whole, DeclaredType.INT);
            default -> null;
        };
    }

    private static SchemaType simple(ObjectNode schema, DeclaredType type) {
        return new SchemaType(type, schema, null, Map.of());
    }

    private static boolean embedded(ObjectNode schema) {
        return schema.path("x-kubernetes-embedded-resource").asBoolean(false);
    }

    private static @Nullable SchemaType list(ObjectNode schema, String name) {
        if (!(schema.path("items") instanceof ObjectNode items)) {
            return null;
        }
        SchemaType element = read(items, name + ".@idx", embedded(items));
        if (element == null) {
            return null;
        }
        long most =
                limit(
                        schema,
                        "maxItems",
                        MAX_STRING_BYTES / (element.declared().minSerializedSize() + 1));
        return new SchemaType(
                DeclaredType.list(element.declared(), most), schema, element, Map.of());
    }

    private static @Nullable SchemaType map(ObjectNode schema, ObjectNode values, String name) {
        SchemaType element = read(values, name + ".@elem", embedded(values));
        if (element == null) {
            return null;
        }
        long most =
                limit(
                        schema,
                        "maxProperties",
                        MAX_STRING_BYTES / (element.declared().minSerializedSize() + 6));
        return new SchemaType(
                DeclaredType.map(element.declared(), most), schema, element, Map.of());
    }

    private static SchemaType object(ObjectNode schema, String name) {
        Set<String> required = new HashSet<>();
        schema.path("required").forEach(each -> required.add(each.asString()));
        var fields = new LinkedHashMap<String, Field>();
        long smallest = 2;
        for (var property : schema.path("properties").properties()) {
            if (!(property.getValue() instanceof ObjectNode part)) {
                continue;
            }
            String jsonName = property.getKey();
            SchemaType type = read(part, name + "." + jsonName, embedded(part));
            if (type == null) {
                continue;
            }
            String field = FieldNameEscaping.escape(jsonName);
            if (field != null) {
                fields.put(field, new Field(jsonName, type));
            }
            if (FieldNameEscaping.isReserved(jsonName)) {
                // Rules can use either spelling of a keyword.
                fields.put(jsonName, new Field(jsonName, type));
            }
            if (required.contains(jsonName) && !part.has("default")) {
                smallest += jsonName.length() + type.declared().minSerializedSize() + 4;
            }
        }
        var declared = DeclaredType.object(name, SchemaType.declared(fields), smallest);
        return new SchemaType(declared, schema, null, fields);
    }

    private static long limit(ObjectNode schema, String name, long otherwise) {
        JsonNode limit = schema.path(name);
        return limit.isIntegralNumber() ? Math.max(limit.asLong(0), 0) : otherwise;
    }

    private static DeclaredType text(ObjectNode schema) {
        return switch (schema.path("format").asString("")) {
            case "byte" ->
                    DeclaredType.scalar("bytes", limit(schema, "maxLength", MAX_STRING_BYTES), 2);
            case "duration" -> DeclaredType.scalar("google.protobuf.Duration", 32, 3);
            case "date" -> DeclaredType.scalar("google.protobuf.Timestamp", 12, 12);
            case "date-time" -> DeclaredType.scalar("google.protobuf.Timestamp", 32, 21);
            default -> DeclaredType.scalar("string", maxStringSize(schema), 2);
        };
    }

    private static long maxStringSize(ObjectNode schema) {
        if (schema.path("maxLength").isIntegralNumber()) {
            return BYTES_IN_CHARACTER * limit(schema, "maxLength", 0);
        }
        return schema.path("enum").isEmpty()
                ? MAX_STRING_BYTES
                : schema.path("enum")
                        .valueStream()
                        .mapToLong(
                                value -> value.asString("").getBytes(StandardCharsets.UTF_8).length)
                        .max()
                        .orElse(0);
    }

    /**
     * Returns the schema with {@code apiVersion}, {@code kind} and the {@code metadata} name fields
     * added.
     */
    private static ObjectNode withMetadata(ObjectNode schema) {
        ObjectNode text = JsonNodeFactory.instance.objectNode().put("type", "string");
        ObjectNode whole = schema.objectNode();
        whole.setAll(schema);
        ObjectNode properties = schema.objectNode();
        if (schema.path("properties") instanceof ObjectNode declared) {
            properties.setAll(declared);
        }
        properties.set("apiVersion", text);
        properties.set("kind", text);
        ObjectNode metadata = properties.putObject("metadata").put("type", "object");
        metadata.putObject("properties").set("name", text);
        metadata.withObject("properties").set("generateName", text);
        whole.set("properties", properties);
        return whole;
    }

    private static boolean declaresMetadata(ObjectNode schema) {
        return Stream.of(
                        "kind",
                        "apiVersion",
                        "metadata/properties/name",
                        "metadata/properties/generateName")
                .allMatch(field ->
                        schema.at("/properties/" + field + "/type").asString("").equals("string"));
    }
}
