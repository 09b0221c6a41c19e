package dev.kaptan.api.model.jsonpath;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A compiled JSONPath for printer columns. Supports {@code .spec.replicas}, {@code .items[0]},
 * {@code [*]}, {@code ['a.b']}, negative indexes, {@code ..name} and filters such as {@code
 * [?(@.type=="Ready")].status}.
 */
public final class JsonPath {

    private final List<JsonPathStep> steps;

    private JsonPath(List<JsonPathStep> steps) {
        this.steps = steps;
    }

    /**
     * Compiles a JSONPath expression.
     *
     * @throws IllegalArgumentException if the path is malformed, with the offset of the error
     */
    public static JsonPath compile(String path) {
        return new JsonPath(new JsonPathParser(path).parse());
    }

    /** Returns all matching values in document order, excluding nulls. */
    public List<JsonNode> find(JsonNode tree) {
        return findAll(tree).stream().filter(node -> !node.isNull()).toList();
    }

    /** Like {@link #find}, but includes nulls. */
    public List<JsonNode> findAll(JsonNode tree) {
        List<JsonNode> found = List.of(tree);
        for (JsonPathStep step : steps) {
            found = found.stream().flatMap(step::select).toList();
        }
        return found;
    }

    /**
     * Formats the matches as kubectl does: scalars as text and other values as JSON, joined by
     * commas.
     */
    public String print(JsonNode tree) {
        return find(tree).stream()
                .map(node -> node.isContainer() ? node.toString() : node.asString(""))
                .collect(Collectors.joining(","));
    }
}
