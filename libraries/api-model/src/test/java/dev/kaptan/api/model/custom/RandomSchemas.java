package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.random.RandomGenerator;

/** Generates random structural schemas and values that mostly match them. */
final class RandomSchemas {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "é", "x-y");
    private static final List<String> SCALARS = List.of("string", "integer", "number", "boolean");

    private final RandomGenerator random;

    RandomSchemas(RandomGenerator random) {
        this.random = random;
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** Returns an object schema with properties, at most {@code depth} levels deep. */
    ObjectNode object(int depth) {
        ObjectNode schema = Json.object().put("type", "object");
        if (chance(15)) {
            schema.put("x-kubernetes-preserve-unknown-fields", true);
        }
        if (chance(20)) {
            schema.set("additionalProperties", schema(depth - 1));
            return schema;
        }
        ObjectNode properties = schema.putObject("properties");
        for (String name : NAMES) {
            if (chance(60)) {
                properties.set(name, schema(depth - 1));
            }
        }
        return schema;
    }

    private ObjectNode schema(int depth) {
        ObjectNode schema = depth > 0 && chance(50) ? compound(depth) : scalar();
        if (chance(20)) {
            schema.put("nullable", true);
        }
        return schema;
    }

    private ObjectNode compound(int depth) {
        if (chance(60)) {
            ObjectNode schema = object(depth);
            if (chance(30)) {
                schema.putObject("default");
            }
            return schema;
        }
        ObjectNode schema = Json.object().put("type", "array");
        schema.set("items", schema(depth - 1));
        return schema;
    }

    private ObjectNode scalar() {
        if (chance(10)) {
            return Json.object().put("x-kubernetes-int-or-string", true);
        }
        String type = any(SCALARS);
        ObjectNode schema = Json.object().put("type", type);
        if (chance(30)) {
            schema.set("default", value(schema));
        }
        return schema;
    }

    /**
     * Returns a value for a schema. Occasionally it has extra fields, is null or has the wrong
     * type.
     */
    JsonNode value(JsonNode schema) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (schema.path("type").asString("")) {
            case "object" -> fields(schema);
            case "array" -> elements(schema);
            case "integer" -> Json.number(random.nextInt(100));
            case "number" -> nodes.numberNode(new java.math.BigDecimal(random.nextInt(100) + ".5"));
            case "boolean" -> nodes.booleanNode(random.nextBoolean());
            default -> nodes.stringNode(any(NAMES));
        };
    }

    private JsonNode odd(JsonNode schema) {
        return chance(90)
                ? value(schema)
                : any(List.of(JsonNodeFactory.instance.nullNode(), Json.object(), Json.number(1)));
    }

    private ObjectNode fields(JsonNode schema) {
        ObjectNode object = Json.object();
        for (String name : NAMES) {
            JsonNode field = schema.path("properties").path(name);
            if (field.isObject() && chance(60)) {
                object.set(name, odd(field));
            } else if (schema.path("additionalProperties").isObject() && chance(40)) {
                object.set(name, odd(schema.get("additionalProperties")));
            } else if (chance(10)) {
                object.putObject(name).put("unknown", 1);
            }
        }
        return object;
    }

    private ArrayNode elements(JsonNode schema) {
        ArrayNode array = Json.array();
        for (int i = random.nextInt(4); i > 0; i--) {
            array.add(odd(schema.path("items")));
        }
        return array;
    }
}
