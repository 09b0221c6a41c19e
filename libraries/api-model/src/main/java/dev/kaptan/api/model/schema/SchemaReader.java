package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema.ListType;
import dev.kaptan.api.model.schema.Schema.ValueType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Parses schemas from their OpenAPI JSON. */
public final class SchemaReader {

    private final Function<String, Schema> definitions;

    /**
     * Creates a reader.
     *
     * @param definitions resolves a definition by the last path segment of its {@code $ref}
     */
    public SchemaReader(Function<String, Schema> definitions) {
        this.definitions = definitions;
    }

    static SchemaReader withoutReferences() {
        return new SchemaReader(name -> {
            throw new IllegalArgumentException("schema must not have $ref, found " + name);
        });
    }

    public Schema read(JsonNode json) {
        return read("", json);
    }

    /** Like {@link #read(JsonNode)}, for a named definition. */
    public Schema read(String definition, JsonNode json) {
        return new Schema(attributes(definition, json), reference(json));
    }

    private @Nullable LazySchemaReference reference(JsonNode json) {
        String ref = json.path("$ref").asString("");
        if (ref.isEmpty()) {
            return null;
        }
        String name = ref.substring(ref.lastIndexOf('/') + 1);
        return new LazySchemaReference(() -> definitions.apply(name));
    }

    private SchemaAttributes attributes(String definition, JsonNode json) {
        boolean intOrString =
                json.path("x-kubernetes-int-or-string").asBoolean(false)
                        || json.path("format").asString("").equals("int-or-string");
        return new SchemaAttributes(
                intOrString ? ValueType.ANY : type(json),
                json.path("format").asString(""),
                definition,
                properties(json.path("properties")),
                json.has("items") ? read(json.get("items")) : null,
                additionalProperties(json.path("additionalProperties")),
                json.path("enum").valueStream().toList(),
                json.get("default"),
                intOrString,
                json.path("x-kubernetes-preserve-unknown-fields").asBoolean(false),
                listType(json.path("x-kubernetes-list-type").asString("")),
                Json.strings(json.path("x-kubernetes-list-map-keys")),
                patchStrategies(json.path("x-kubernetes-patch-strategy").asString("")),
                json.path("x-kubernetes-patch-merge-key").asString(""),
                json.path("x-kubernetes-map-type").asString(""),
                Set.copyOf(Json.strings(json.path(Schema.OMITTED_WHEN_EMPTY))),
                zeroValues(json));
    }

    /** Leaves out the fields that the schema's release does not have. */
    private static Map<String, JsonNode> zeroValues(JsonNode json) {
        var values = new LinkedHashMap<String, JsonNode>();
        json.path(Schema.ZERO_VALUES).forEachEntry(values::put);
        values.keySet().retainAll(json.path("properties").propertyNames());
        return values.isEmpty() ? Map.of() : values;
    }

    private Map<String, Schema> properties(JsonNode json) {
        var properties = new LinkedHashMap<String, Schema>();
        json.properties().forEach(entry -> properties.put(entry.getKey(), read(entry.getValue())));
        return properties;
    }

    private @Nullable Schema additionalProperties(JsonNode json) {
        if (json.isObject()) {
            return read(json);
        }
        return json.asBoolean(false) ? read(JsonNodeFactory.instance.objectNode()) : null;
    }

    private static ValueType type(JsonNode json) {
        return switch (json.path("type").asString("")) {
            case "object" -> ValueType.OBJECT;
            case "array" -> ValueType.ARRAY;
            case "string" -> ValueType.STRING;
            case "integer" -> ValueType.INTEGER;
            case "number" -> ValueType.NUMBER;
            case "boolean" -> ValueType.BOOLEAN;
            default -> json.has("properties") ? ValueType.OBJECT : ValueType.ANY;
        };
    }

    private static ListType listType(String name) {
        return switch (name) {
            case "map" -> ListType.MAP;
            case "set" -> ListType.SET;
            default -> ListType.ATOMIC;
        };
    }

    private static Set<String> patchStrategies(String list) {
        return list.isEmpty() ? Set.of() : Set.of(list.split(","));
    }
}
