package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Applies the defaults that a schema declares. */
public final class SchemaDefaulting {

    private SchemaDefaulting() {}

    /**
     * Sets missing, null and unset fields in {@code tree} to their defaults, including fields
     * nested in those defaults.
     */
    public static void apply(ObjectNode tree, Schema schema) {
        applyToObject(tree, schema);
    }

    private static void applyToValue(@Nullable JsonNode node, Schema schema) {
        if (node instanceof ObjectNode object) {
            applyToObject(object, schema);
        } else if (node != null && node.isArray()) {
            Schema items = schema.items();
            if (items != null) {
                node.forEach(element -> applyToValue(element, items));
            }
        }
    }

    private static void applyToObject(ObjectNode object, Schema schema) {
        for (Map.Entry<String, Schema> property : schema.properties().entrySet()) {
            JsonNode value = object.get(property.getKey());
            if (value == null
                    || value.isNull()
                    || value.equals(schema.zeroValues().get(property.getKey()))) {
                setDefault(object, property.getKey(), property.getValue());
                value = object.get(property.getKey());
            }
            if (value != null && value.isContainer()) {
                applyToValue(value, property.getValue());
            }
        }
        Schema values = schema.additionalProperties();
        if (values != null) {
            object.values().forEach(value -> applyToValue(value, values));
        }
    }

    private static void setDefault(ObjectNode object, String name, Schema schema) {
        JsonNode value = schema.defaultValue();
        if (value != null) {
            object.set(name, value.deepCopy());
        }
    }
}
