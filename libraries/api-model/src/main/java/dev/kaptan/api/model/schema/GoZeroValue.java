package dev.kaptan.api.model.schema;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** What a null in a map or list is to upstream's typed decoding: Go's zero value of the type. */
final class GoZeroValue {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private GoZeroValue() {}

    static JsonNode of(Schema schema) {
        return switch (schema.type()) {
            case OBJECT -> NODES.objectNode();
            case ARRAY -> NODES.arrayNode();
            case STRING -> NODES.stringNode(text(schema));
            case INTEGER, NUMBER -> NODES.numberNode(0);
            case BOOLEAN -> NODES.booleanNode(false);
            case ANY -> schema.intOrString() ? NODES.numberNode(0) : NODES.nullNode();
        };
    }

    private static String text(Schema schema) {
        return GoTypeNames.simple(schema.definition()).equals("Quantity") ? "0" : "";
    }
}
