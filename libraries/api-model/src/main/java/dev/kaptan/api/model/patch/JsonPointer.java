package dev.kaptan.api.model.patch;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;

import java.util.Arrays;
import java.util.List;

/**
 * A JSON Pointer (<a href="https://www.rfc-editor.org/rfc/rfc6901">RFC 6901</a>) as upstream reads
 * it: text before the first slash is ignored, and a negative index counts from the end.
 */
record JsonPointer(String text, List<String> tokens) {

    static JsonPointer parse(String text) {
        return new JsonPointer(
                text,
                Arrays.stream(text.split("/", -1))
                        .skip(1)
                        .map(token -> token.replace("~1", "/").replace("~0", "~"))
                        .toList());
    }

    boolean isRoot() {
        return text.isEmpty();
    }

    String last() {
        return tokens.getLast();
    }

    /** Returns the object or array that the last token refers into, or null if there is none. */
    @Nullable JsonNode container(JsonNode document) {
        if (tokens.isEmpty()) {
            return null;
        }
        JsonNode node = document;
        for (String token : tokens.subList(0, tokens.size() - 1)) {
            node = node instanceof ArrayNode array ? element(array, token) : node.path(token);
        }
        return node.isContainer() ? node : null;
    }

    private static JsonNode element(ArrayNode array, String token) {
        int index = index(token, array.size());
        return index < 0 ? MissingNode.getInstance() : array.path(index);
    }

    /** Returns which of {@code positions} positions a token selects, or -1 if it selects none. */
    static int index(String token, int positions) {
        if (!token.matches("[+-]?0*[0-9]{1,9}")) {
            return -1;
        }
        int index = Integer.parseInt(token);
        return index >= positions || index < -positions ? -1 : Math.floorMod(index, positions);
    }
}
