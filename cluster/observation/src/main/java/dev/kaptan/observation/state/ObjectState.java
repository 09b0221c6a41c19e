package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.Set;

/**
 * One object of a {@link FinalState}.
 *
 * @param name such as {@code Pod default/web-*}; objects with generated names share it
 * @param fields the masked scalar values, as JSON by dotted path
 * @param ignored the paths that are not compared, together with everything below them
 * @param creator the client that created the object; empty if it is older than the run
 * @param object the object as it is stored
 */
public record ObjectState(
        String name,
        Map<String, String> fields,
        Set<String> ignored,
        String creator,
        ObjectNode object) {

    public String kind() {
        return Json.text(object, "kind");
    }

    boolean ignores(String path) {
        return ignored.stream()
                .anyMatch(root ->
                        path.equals(root)
                                || path.startsWith(root + ".")
                                || path.startsWith(root + "["));
    }
}
