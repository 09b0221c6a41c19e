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
 * A structural schema as expressions see it: the type of its values, and how they are read.
 * Properties without a schema of their own do not exist there.
 */
public final class SchemaType {

    /** What objects that a rule is about are called in messages. */
    public static final String SELF = "selfType";

    /** How the elements of a list are told apart. */
    enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    /**
     * @param jsonName the property that a field stands for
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
     * The type of a schema.
     *
     * @param name what objects of this type are called in messages; those within it add to it
     * @param resource whether it is a whole resource, which has {@code apiVersion}, {@code kind}
     *     and the name in {@code metadata} whatever the schema says
     * @return null if expressions cannot see such values
     */
    public static @Nullable SchemaType of(ObjectNode schema, String name, boolean resource) {
        return SchemaTypeReader.read(schema, name, resource);
    }

    /** The type to declare a variable with. */
    public DeclaredType declared() {
        return declared;
    }

    /** The type of elements or of the values of a map. */
    public @Nullable SchemaType element() {
        return element;
    }

    /** The type of a property by its name in JSON; null if expressions cannot see it. */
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

    /** The fields by the names of their properties. */
    Map<String, String> namesByProperty() {
        var names = new HashMap<String, String>();
        fields.forEach((name, field) -> names.merge(field.jsonName(), name, SchemaType::escaped));
        return names;
    }

    /** Of two names of one property, the escaped one. */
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
     * A value of this schema for use in expressions. The JSON may not change while it is used.
     *
     * @throws dev.kaptan.cel.value.CelException if the value is none of this schema
     */
    public Object valueOf(JsonNode json) {
        return JsonValues.of(json, this);
    }

    /** The same type with other fields, for readers that build it in steps. */
    static Map<String, DeclaredType> declared(Map<String, Field> fields) {
        var types = new LinkedHashMap<String, DeclaredType>();
        fields.forEach((name, field) -> types.put(name, field.type().declared()));
        return types;
    }
}
