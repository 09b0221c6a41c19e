package dev.kaptan.api.model.custom;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** Lists the direct subschemas of a schema. */
public final class SubSchemas {

    private SubSchemas() {}

    public static List<JsonNode> of(JsonNode schema) {
        var found = new ArrayList<JsonNode>();
        for (String name : List.of("items", "additionalProperties", "not")) {
            if (schema.path(name).isObject()) {
                found.add(schema.get(name));
            }
        }
        for (String name : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(name).forEach(found::add);
        }
        schema.path("properties").forEach(found::add);
        return found;
    }
}
