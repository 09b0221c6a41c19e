package dev.kaptan.api.model.schema;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Provides Go's zero value of a type, which upstream's typed decoding uses for a null in a map or
 * list.
 */
final class GoZeroValue {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private GoZeroValue() {}

    static JsonNode of(Schema schema) {
        return switch (schema.type()) {
            case OBJECT -> NODES.objectNode();
            case ARRAY -> NODES.arrayNode();
            case STRING ->
                    schema.format().equals("date-time")
                            ? NODES.nullNode()
                            : NODES.stringNode(text(schema));
            case INTEGER, NUMBER -> NODES.numberNode(0);
            case BOOLEAN -> NODES.booleanNode(false);
            case ANY -> schema.intOrString() ? NODES.numberNode(0) : NODES.nullNode();
        };
    }

    private static String text(Schema schema) {
        return GoTypeNames.simpleName(schema.definition()).equals("Quantity") ? "0" : "";
    }
}
