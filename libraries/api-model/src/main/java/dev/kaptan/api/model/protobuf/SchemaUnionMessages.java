package dev.kaptan.api.model.protobuf;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Places in a CustomResourceDefinition's schema where JSON has a schema or something else: {@code
 * additionalProperties} may be a truth value, {@code items} a list. Protobuf has a message with a
 * field for each.
 */
final class SchemaUnionMessages {

    static final String SCHEMA = "schema";
    static final String ALLOWS = "allows";

    private static final String SCHEMAS = "jSONSchemas";
    private static final String PROPERTIES = "property";

    private SchemaUnionMessages() {}

    static boolean is(MessageType message) {
        return message.name().contains(".JSONSchemaPropsOr");
    }

    static String otherThanSchema(MessageType message) {
        if (message.place(ALLOWS) != null) {
            return ALLOWS;
        }
        return message.place(SCHEMAS) != null ? SCHEMAS : PROPERTIES;
    }

    /** The JSON of such a message, whose fields have been read. */
    static JsonNode chosen(MessageType message, ObjectNode read) {
        if (read.has(SCHEMA)) {
            return read.path(SCHEMA);
        }
        String other = otherThanSchema(message);
        return other.equals(ALLOWS)
                ? JsonNodeFactory.instance.booleanNode(read.has(ALLOWS))
                : read.withArray(other);
    }
}
