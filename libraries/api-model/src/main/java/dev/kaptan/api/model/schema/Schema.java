package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A structural schema: the OpenAPI description of one value, including the {@code x-kubernetes-*}
 * extensions. Immutable. References are resolved on first use, so unused parts are never loaded.
 */
public final class Schema {

    /** The type of value that a schema describes. {@code ANY} accepts all values. */
    public enum ValueType {
        OBJECT,
        ARRAY,
        STRING,
        INTEGER,
        NUMBER,
        BOOLEAN,
        ANY
    }

    /** How the elements of an array are identified ({@code x-kubernetes-list-type}). */
    public enum ListType {
        ATOMIC,
        SET,
        MAP
    }

    /**
     * The internal OpenAPI extension that lists a type's {@code omitempty} fields. It is never
     * served to clients.
     */
    public static final String OMITTED_WHEN_EMPTY = "x-kaptan-omitempty";

    /** The internal OpenAPI extension with the zero values of the fields that Go always writes. */
    public static final String ZERO_VALUES = "x-kaptan-zero";

    private final SchemaAttributes attributes;
    private final @Nullable LazySchemaReference reference;

    Schema(SchemaAttributes attributes, @Nullable LazySchemaReference reference) {
        this.attributes = attributes;
        this.reference = reference;
    }

    /** Parses a CRD's {@code openAPIV3Schema}, which must not contain references. */
    public static Schema of(ObjectNode openApi) {
        return SchemaReader.withoutReferences().read(openApi);
    }

    /**
     * Returns the attributes of the referenced schema, or this schema's own if it is not a
     * reference.
     */
    private SchemaAttributes target() {
        return reference == null ? attributes : reference.schema().target();
    }

    public ValueType type() {
        return target().type();
    }

    /**
     * Returns the OpenAPI format, such as {@code int32}, {@code date-time} or {@code byte}, or an
     * empty string.
     */
    public String format() {
        return target().format();
    }

    /**
     * Returns the full definition name, such as {@code io.k8s.api.core.v1.PodSpec}, or an empty
     * string for an inline schema.
     */
    public String definition() {
        return target().definition();
    }

    public Map<String, Schema> properties() {
        return target().properties();
    }

    public @Nullable Schema property(String name) {
        return target().properties().get(name);
    }

    /** Returns the schema of an array's elements. */
    public @Nullable Schema items() {
        return target().items();
    }

    /** Returns the schema of a map's values, or null if only {@link #properties} are declared. */
    public @Nullable Schema additionalProperties() {
        return target().additionalProperties();
    }

    /** Returns the allowed values, or an empty list if they are unrestricted. */
    public List<JsonNode> enumeration() {
        return target().enumeration();
    }

    /** Returns this schema's own default, or else that of the referenced schema. */
    public @Nullable JsonNode defaultValue() {
        JsonNode own = attributes.defaultValue();
        return own != null || reference == null ? own : reference.schema().defaultValue();
    }

    /**
     * Returns whether upstream's Go type omits the field if it is empty, zero or false ({@code
     * omitempty}). Always false for custom resources.
     */
    boolean omitsEmpty(String field) {
        return target().omittedWhenEmpty().contains(field);
    }

    /**
     * Returns the fields that upstream's Go type always writes, each with its value when it is
     * unset.
     */
    public Map<String, JsonNode> zeroValues() {
        return target().zeroValues();
    }

    public boolean intOrString() {
        return target().intOrString();
    }

    /** Returns whether undeclared fields are preserved. */
    public boolean preservesUnknownFields() {
        return attributes.preservesUnknownFields() || target().preservesUnknownFields();
    }

    /** Returns how the elements of this array are identified. The default is {@code ATOMIC}. */
    public ListType listType() {
        return attributes.listType();
    }

    public List<String> listMapKeys() {
        return attributes.listMapKeys();
    }

    /**
     * Returns this field's strategic merge patch strategies: {@code merge}, {@code replace} or
     * {@code retainKeys}.
     */
    public Set<String> patchStrategies() {
        return attributes.patchStrategies();
    }

    /** Returns the merge key for strategic merge patches, or an empty string if there is none. */
    public String patchMergeKey() {
        return attributes.patchMergeKey();
    }

    /** Returns whether server-side apply replaces this map or object as a whole. */
    public boolean atomicMap() {
        return (attributes.mapType().isEmpty() ? target() : attributes).mapType().equals("atomic");
    }
}
