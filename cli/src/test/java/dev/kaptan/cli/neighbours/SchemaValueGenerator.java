package dev.kaptan.cli.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Looks up the definitions of a Swagger 2.0 document, and generates edge-case values of a schema's
 * type.
 */
final class SchemaValueGenerator {

    private static final String REFERENCE = "#/definitions/";

    /** The maximum depth of a generated object, because some schemas are recursive. */
    private static final int MAX_DEPTH = 4;

    private static final List<JsonNode> STRINGS =
            values(
                    "null",
                    "''",
                    "' '",
                    "a",
                    "A_b",
                    "'0'",
                    "'-5'",
                    "'1e-9'",
                    "'1Ei'",
                    "'100%'",
                    "a/b",
                    "'9999999999999999999'",
                    "'2026-01-01T00:00:00Z'",
                    "1.2.3.4",
                    "Always");
    private static final List<JsonNode> TIMES =
            values("null", "'0001-01-01T00:00:00.000000Z'", "'9999-12-31T23:59:59.000000Z'");
    private static final List<JsonNode> NUMBERS =
            values("null", "0", "1", "-1", "65535", "2147483647", "-2147483648");
    private static final List<JsonNode> BOOLEANS = values("null", "true", "false");

    private final ObjectNode definitions;
    private final SplittableRandom random;
    private final Map<String, JsonNode> byKind = new HashMap<>();

    SchemaValueGenerator(ObjectNode openApi, SplittableRandom random) {
        this.definitions = (ObjectNode) openApi.get("definitions");
        this.random = random;
        definitions
                .values()
                .forEach(schema ->
                        schema.path("x-kubernetes-group-version-kind")
                                .values()
                                .forEach(kind -> byKind.put(key(kind), schema)));
    }

    private static List<JsonNode> values(String... texts) {
        return Stream.of(texts).map(text -> Yaml.parse(text.getBytes(UTF_8))).toList();
    }

    private static String key(JsonNode kind) {
        String group = kind.path("group").asString("");
        String version = kind.path("version").asString("");
        return (group.isEmpty() ? version : group + "/" + version) + " " + text(kind, "kind");
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    /** Returns the schema of an object's kind. */
    JsonNode of(ObjectNode object) {
        String key = text(object, "apiVersion") + " " + text(object, "kind");
        JsonNode schema = byKind.get(key);
        if (schema == null) {
            throw new IllegalArgumentException("the server publishes no schema for " + key);
        }
        return schema;
    }

    /** Returns the fields that an object has or may have. */
    List<String> fields(ObjectNode object, JsonNode schema) {
        var names = new TreeSet<>(object.propertyNames());
        names.addAll(resolved(schema).path("properties").propertyNames());
        return List.copyOf(names);
    }

    JsonNode field(JsonNode schema, String name) {
        JsonNode type = resolved(schema);
        JsonNode property = type.path("properties").path(name);
        return resolved(property.isMissingNode() ? type.path("additionalProperties") : property);
    }

    JsonNode items(JsonNode schema) {
        return resolved(resolved(schema).path("items"));
    }

    private JsonNode resolved(JsonNode schema) {
        String reference = text(schema, "$ref");
        return reference.isEmpty()
                ? schema
                : definitions.path(reference.substring(REFERENCE.length()));
    }

    /** Returns a null, empty or extreme value, or a container of such values. */
    JsonNode edgeValue(JsonNode schema) {
        return edgeValue(resolved(schema), MAX_DEPTH);
    }

    private JsonNode edgeValue(JsonNode schema, int depth) {
        if (depth == 0) {
            return Json.parse("null".getBytes(UTF_8));
        }
        return switch (text(schema, "type")) {
            case "string" -> any(text(schema, "format").equals("date-time") ? TIMES : STRINGS);
            case "integer", "number" -> any(NUMBERS);
            case "boolean" -> any(BOOLEANS);
            case "array" -> edgeArray(items(schema), depth);
            default -> edgeObject(schema, depth);
        };
    }

    private JsonNode any(List<JsonNode> values) {
        return values.get(random.nextInt(values.size()));
    }

    private JsonNode edgeArray(JsonNode items, int depth) {
        var array = Json.object().putArray("a");
        for (int i = random.nextInt(3); i > 0; i--) {
            array.add(edgeValue(items, depth - 1));
        }
        return array;
    }

    private JsonNode edgeObject(JsonNode schema, int depth) {
        var object = Json.object();
        if (schema instanceof MissingNode || random.nextInt(3) == 0) {
            return object;
        }
        var names = fields(object, schema);
        var required = schema.path("required").values().stream().map(JsonNode::asString).toList();
        for (String name : names) {
            if (required.contains(name) || random.nextInt(names.size()) < 2) {
                object.set(name, edgeValue(field(schema, name), depth - 1));
            }
        }
        if (names.isEmpty() && schema.has("additionalProperties")) {
            object.set("a", edgeValue(field(schema, "a"), depth - 1));
        }
        return object;
    }
}
