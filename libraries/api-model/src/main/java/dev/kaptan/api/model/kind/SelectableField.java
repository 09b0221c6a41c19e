package dev.kaptan.api.model.kind;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A field that field selectors may use.
 *
 * @param label the name used in selectors, for example {@code spec.nodeName}
 * @param paths dotted paths, tried in order until one has a non-empty value
 * @param fallback the value to use if all paths are empty
 */
public record SelectableField(String label, java.util.List<String> paths, String fallback) {

    public SelectableField {
        paths = java.util.List.copyOf(paths);
    }

    /** Returns the field's value for selector matching. */
    public String valueOf(ObjectNode object) {
        for (String path : paths) {
            JsonNode node = object;
            for (String name : path.split("\\.")) {
                node = node.path(name);
            }
            String text = node.asString("");
            if (!text.isEmpty()) {
                return text;
            }
        }
        return fallback;
    }
}
