package dev.kaptan.cel.schema;

import dev.kaptan.cel.type.DeclaredType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The CEL type of a structural schema, which also converts JSON to values of that type. CEL cannot
 * access properties that have no schema.
 */
public final class SchemaType {

    /** The type name of {@code self} in error messages. */
    public static final String SELF = "selfType";

    /** The {@code x-kubernetes-list-type}, which determines how elements are identified. */
    enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    /**
     * A field of an object type.
     *
     * @param jsonName the unescaped property name
     */
    record Field(String jsonName, SchemaType type) {}

    private final DeclaredType declared;
    private final boolean nullable;
    private final @Nullable SchemaType element;
    private final Map<String, Field> fields;
    private final ListType listType;
    private final List<String> mapKeys;

    SchemaType(
            DeclaredType declared,
            ObjectNode schema,
            @Nullable SchemaType element,
            Map<String, Field> fields) {
        this.declared = declared;
        this.nullable = schema.path("nullable").asBoolean(false);
        this.element = element;
        this.fields = Map.copyOf(fields);
        this.listType =
                switch (schema.path("x-kubernetes-list-type").asString("")) {
                    case "set" -> ListType.SET;
                    case "map" -> ListType.MAP;
                    default -> ListType.ATOMIC;
                };
        this.mapKeys =
                schema.path("x-kubernetes-list-map-keys")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList();
    }

    /**
     * Derives the CEL type of a schema.
     *
     * @param name the type name for error messages, and the prefix for the names of nested types
     * @param resource whether the schema is for a whole resource, which always has {@code
     *     apiVersion}, {@code kind} and {@code metadata.name}
     * @return the type, or null if CEL cannot access values of this schema
     */
    public static @Nullable SchemaType of(ObjectNode schema, String name, boolean resource) {
        return SchemaTypeReader.read(schema, name, resource);
    }

    /** Returns this type in the form needed to declare a CEL variable. */
    public DeclaredType declared() {
        return declared;
    }

    /** Returns the type of a list's elements or a map's values. */
    public @Nullable SchemaType element() {
        return element;
    }

    /** Returns a property's type by its JSON name, or null if CEL cannot access it. */
    public @Nullable SchemaType property(String jsonName) {
        for (Field field : fields.values()) {
            if (field.jsonName().equals(jsonName)) {
                return field.type();
            }
        }
        return null;
    }

    @Nullable Field field(String name) {
        return fields.get(name);
    }

    /** Returns the CEL field names by JSON property name. */
    Map<String, String> namesByProperty() {
        var names = new HashMap<String, String>();
        fields.forEach((name, field) -> names.merge(field.jsonName(), name, SchemaType::escaped));
        return names;
    }

    /** Returns the escaped name of a property that is also accessible unescaped. */
    private static String escaped(String one, String other) {
        return one.length() > other.length() ? one : other;
    }

    ListType listType() {
        return listType;
    }

    List<String> mapKeys() {
        return mapKeys;
    }

    boolean nullable() {
        return nullable;
    }

    /**
     * Converts JSON to a CEL value. The JSON must not change while the value is in use.
     *
     * @throws dev.kaptan.cel.value.CelException if it does not match the schema
     */
    public Object valueOf(JsonNode json) {
        return JsonToCelConverter.of(json, this);
    }

    /** Returns the declared type of each field. */
    static Map<String, DeclaredType> declared(Map<String, Field> fields) {
        var types = new LinkedHashMap<String, DeclaredType>();
        fields.forEach((name, field) -> types.put(name, field.type().declared()));
        return types;
    }
}
