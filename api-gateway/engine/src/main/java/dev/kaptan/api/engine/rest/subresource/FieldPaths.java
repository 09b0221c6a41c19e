package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;

/** Reads and writes values at dotted field paths such as {@code spec.replicas}. */
final class FieldPaths {

    private FieldPaths() {}

    static JsonNode at(JsonNode tree, String path) {
        return Json.at(tree, path.split("\\."));
    }

    static void put(ObjectNode tree, String path, long value) {
        String[] names = path.split("\\.");
        String[] parents = Arrays.copyOf(names, names.length - 1);
        Json.ensureObject(tree, parents).set(names[names.length - 1], Json.number(value));
    }
}
