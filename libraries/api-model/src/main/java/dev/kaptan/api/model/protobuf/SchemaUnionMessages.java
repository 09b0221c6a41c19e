package dev.kaptan.api.model.protobuf;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the union fields of a CRD schema: in JSON, {@code additionalProperties} is a schema or a
 * boolean, and {@code items} is a schema or a list. Protobuf uses a message with one field per
 * alternative.
 */
final class SchemaUnionMessages {

    static final String SCHEMA = "schema";
    static final String ALLOWS = "allows";

    private static final String SCHEMAS = "jSONSchemas";
    private static final String PROPERTIES = "property";

    private SchemaUnionMessages() {}

    static boolean isUnion(MessageType message) {
        return message.name().contains(".JSONSchemaPropsOr");
    }

    static String alternativeField(MessageType message) {
        if (message.location(ALLOWS) != null) {
            return ALLOWS;
        }
        return message.location(SCHEMAS) != null ? SCHEMAS : PROPERTIES;
    }

    /** Returns the JSON value of a union message from its decoded fields. */
    static JsonNode toJson(MessageType message, ObjectNode read) {
        if (read.has(SCHEMA)) {
            return read.path(SCHEMA);
        }
        String other = alternativeField(message);
        return other.equals(ALLOWS)
                ? JsonNodeFactory.instance.booleanNode(read.has(ALLOWS))
                : read.withArray(other);
    }
}
