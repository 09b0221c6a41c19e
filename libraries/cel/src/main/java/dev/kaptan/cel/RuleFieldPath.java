package dev.kaptan.cel;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves a rule's {@code fieldPath}, such as {@code .spec['a.b']}, against the schema. */
final class RuleFieldPath {

    private static final Pattern STEP =
            Pattern.compile("\\.([^.\\[\\]]+)|\\['((?:[^'\\\\]|\\\\.)*)'\\]", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private RuleFieldPath() {}

    /**
     * Returns the path as errors print it, such as {@code spec.a}, or null if the schema has no
     * such field.
     */
    static @Nullable String resolve(String path, ObjectNode schema) {
        Matcher steps = STEP.matcher(path);
        var resolved = new StringBuilder();
        JsonNode place = schema;
        int end = 0;
        while (end < path.length()) {
            if (!steps.find(end) || steps.start() != end) {
                return null;
            }
            end = steps.end();
            String name =
                    steps.group(1) != null
                            ? steps.group(1)
                            : ESCAPE.matcher(steps.group(2)).replaceAll("$1");
            if (place.path("properties").isObject()) {
                place = place.path("properties").path(name);
                resolved.append(resolved.isEmpty() ? "" : ".").append(name);
            } else {
                place = place.path("additionalProperties");
                resolved.append('[').append(name).append(']');
            }
            if (!place.isObject()) {
                return null;
            }
        }
        return resolved.toString();
    }
}
