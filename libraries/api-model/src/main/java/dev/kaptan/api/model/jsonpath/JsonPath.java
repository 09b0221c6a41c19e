package dev.kaptan.api.model.jsonpath;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The JSONPath of printer columns: {@code .spec.replicas}, {@code .items[0]}, {@code [*]}, {@code
 * ['a.b']}, negative indices, {@code ..name} and filters such as {@code
 * [?(@.type=="Ready")].status}.
 */
public final class JsonPath {

    private final List<JsonPathStep> steps;

    private JsonPath(List<JsonPathStep> steps) {
        this.steps = steps;
    }

    /**
     * @throws IllegalArgumentException where the path is malformed; says where
     */
    public static JsonPath compile(String path) {
        return new JsonPath(new JsonPathParser(path).parse());
    }

    /** All values that the path finds, in document order, without nulls. */
    public List<JsonNode> find(JsonNode tree) {
        return findAll(tree).stream().filter(node -> !node.isNull()).toList();
    }

    /** As {@link #find}, with nulls. */
    public List<JsonNode> findAll(JsonNode tree) {
        List<JsonNode> found = List.of(tree);
        for (JsonPathStep step : steps) {
            found = found.stream().flatMap(step::of).toList();
        }
        return found;
    }

    /** What is found as kubectl prints it: scalars as text, others as JSON, joined by commas. */
    public String print(JsonNode tree) {
        return find(tree).stream()
                .map(node -> node.isContainer() ? node.toString() : node.asString(""))
                .collect(Collectors.joining(","));
    }
}
