package dev.kaptan.api.model.openapi;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes defaults from a schema, like upstream's {@code PruneDefaults}. */
final class SchemaDefaults {

    private SchemaDefaults() {}

    /** Returns a copy of a schema without defaults. A property named {@code default} stays. */
    static ObjectNode pruned(ObjectNode schema) {
        ObjectNode copy = schema.deepCopy();
        prune(copy);
        return copy;
    }

    private static void prune(JsonNode node) {
        if (node instanceof ObjectNode schema) {
            schema.remove("default");
            schema.path("properties").forEach(SchemaDefaults::prune);
            prune(schema.path("items"));
            prune(schema.path("additionalProperties"));
        }
    }
}
