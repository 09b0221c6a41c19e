package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.differential.generated.Schemas.Type;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Chooses the values that a field is given: zero, empty, negative, too long, malformed and
 * plausible ones.
 */
record FieldValues(Schemas schemas) {
    private static final List<JsonNode> STRINGS =
            parse(
                    "['b', '', 'In valid!', 'example.com/b', '/a/../b', '%s', '%s']"
                            .formatted("a".repeat(64), "a".repeat(254)));
    private static final List<JsonNode> INTEGERS = parse("[1, 0, -1, 70000, 2147483647]");
    private static final List<JsonNode> RESOURCE_NAMES =
            parse(
                    "[cpu, memory, storage, pods, example.com/gpu, hugepages-2Mi, requests.cpu,"
                            + " kubernetes.io/b, b]");
    private static final Map<String, List<JsonNode>> BY_TYPE =
            Map.of(
                    "Quantity", parse("['2', '0', '-1', '500m', '0.0001', '4Gi']"),
                    "IntOrString", parse("[1, 0, -1, 70000, b, '', '50%', '0%', '150%']"),
                    "Time",
                            parse(
                                    "['2020-02-03T04:05:06Z', '2019-01-01T00:00:00Z',"
                                            + " '0001-01-01T00:00:00Z']"),
                    "MicroTime",
                            parse("['2020-02-03T04:05:06.000007Z', '0001-01-01T00:00:00.000000Z']"),
                    "RawExtension", parse("[{a: 1}, {}, [], 1]"),
                    "JSON", parse("[b, 0, {}]"),
                    "FieldsV1", parse("[{}]"));

    private static List<JsonNode> parse(String yaml) {
        return Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)).valueStream().toList();
    }

    /**
     * Returns the values to try, a plausible one first.
     *
     * @param current the example's value, or a missing node
     */
    List<JsonNode> of(Type type, JsonNode current) {
        if (BY_TYPE.containsKey(type.simpleName())) {
            return BY_TYPE.get(type.simpleName());
        }
        var schema = type.schema();
        return switch (schema.path("type").asString("object")) {
            case "string" -> strings(schema);
            case "integer", "number" -> INTEGERS;
            case "boolean" -> parse("[true, false]");
            case "array" -> arrays(schemas.resolve(schema.get("items")), current);
            default ->
                    schema.has("additionalProperties")
                            ? maps(schemas.resolve(schema.get("additionalProperties")), current)
                            : List.of(sample(type), Json.object());
        };
    }

    private static List<JsonNode> strings(JsonNode schema) {
        if (schema.has("enum")) {
            return Stream.concat(schema.get("enum").valueStream(), parse("['', b]").stream())
                    .distinct()
                    .toList();
        }
        return schema.path("format").asString("").equals("byte") ? parse("[Yg==, '']") : STRINGS;
    }

    private List<JsonNode> arrays(Type items, JsonNode current) {
        var first = current.isEmpty() ? sample(items) : current.get(0);
        var values =
                new ArrayList<JsonNode>(
                        List.of(
                                Json.array().add(first),
                                Json.array(),
                                Json.array().add(first).add(first),
                                Json.array().addNull()));
        of(items, first).forEach(item -> values.add(Json.array().add(item)));
        return values;
    }

    private List<JsonNode> maps(Type elements, JsonNode current) {
        boolean isResourceList = elements.simpleName().equals("Quantity");
        var values = new ArrayList<JsonNode>();
        var keys = isResourceList ? RESOURCE_NAMES : List.<JsonNode>of();
        Stream.concat(keys.stream(), STRINGS.stream())
                .forEach(key -> values.add(with(current, key.asString(), sample(elements))));
        for (var key :
                isResourceList
                        ? List.of("cpu", "memory", "storage", "pods", "example.com/gpu")
                        : List.of("b")) {
            of(elements, Json.object()).forEach(value -> values.add(with(current, key, value)));
        }
        values.addAll(List.of(with(current, "b", Json.object().nullNode()), Json.object()));
        return values;
    }

    private static ObjectNode with(JsonNode map, String key, JsonNode value) {
        return (map instanceof ObjectNode object ? object.deepCopy() : Json.object())
                .set(key, value);
    }

    /** Returns a plausible value. An object has its required fields only. */
    JsonNode sample(Type type) {
        if (!type.schema().has("properties")) {
            boolean isOpaque =
                    !BY_TYPE.containsKey(type.simpleName())
                            && !type.schema().has("additionalProperties")
                            && type.schema().path("type").asString("object").equals("object");
            return isOpaque ? Json.object() : of(type, Json.object()).getFirst();
        }
        var object = Json.object();
        Json.strings(type.schema().path("required"))
                .forEach(name ->
                        object.set(name, sample(schemas.resolve(type.properties().get(name)))));
        return object;
    }
}
