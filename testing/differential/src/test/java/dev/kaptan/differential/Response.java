package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An API server's response.
 *
 * @param warnings the values of the {@code Warning} headers
 * @param body the JSON body, or a string node if the body is not JSON
 */
public record Response(int code, List<String> warnings, JsonNode body) {
    /** Separates the messages of one field in an {@link #outcome}. */
    public static final String SEPARATOR = " | ";

    private static final String ERROR_LIST = "errors:\n";
    private static final String UNDECLARED = "field not declared in schema";

    public boolean isSuccess() {
        return code / 100 == 2;
    }

    /** Returns the body of a request that had to succeed. */
    public ObjectNode orThrow() {
        if (!isSuccess()) {
            throw new AssertionError(code + " " + body);
        }
        return (ObjectNode) body;
    }

    /**
     * Returns what is compared: the code, the warnings in any order, and the object of a success.
     * Of a failure, it has the reason, the message up to its causes, and the messages of the causes
     * by their field.
     */
    public ObjectNode outcome() {
        var outcome = outcomeWithoutMessages();
        if (isSuccess()) {
            return outcome;
        }
        var messages = new TreeMap<String, Set<String>>();
        for (var cause : Json.objectsAt(body, "details", "causes")) {
            messages.computeIfAbsent(Json.text(cause, "field"), field -> new TreeSet<>())
                    .add(Json.text(cause, "message"));
        }
        messages.forEach((field, texts) ->
                Json.ensureObject(outcome, "causes").put(field, String.join(SEPARATOR, texts)));
        var message = Json.text(body, "message").replaceFirst("(?s)(?<=\" is invalid): .*", "");
        return outcome.put("message", withoutMapOrder(message));
    }

    /**
     * Upstream checks an apply configuration in the random order of a Go map, and leaves a map at
     * its first undeclared field. Only that error is then certain to be reported.
     */
    private static String withoutMapOrder(String message) {
        var parts = message.split(ERROR_LIST, 2);
        if (parts.length == 1) {
            return message;
        }
        var errors = parts[1].lines().map(String::strip).sorted().toList();
        var undeclared = errors.stream().filter(error -> error.endsWith(UNDECLARED)).toList();
        return parts[0] + String.join(SEPARATOR, undeclared.isEmpty() ? errors : undeclared);
    }

    /** Like {@link #outcome}, but a failure has only its reason and the field of each cause. */
    public ObjectNode outcomeWithoutMessages() {
        var outcome = Json.object().put("code", code);
        warnings.forEach(warning -> Json.ensureObject(outcome, "warnings").put(warning, true));
        if (isSuccess()) {
            return outcome.set("object", body);
        }
        outcome.put("reason", Json.text(body, "reason"));
        for (var cause : Json.objectsAt(body, "details", "causes")) {
            Json.ensureObject(outcome, "causes").put(Json.text(cause, "field"), true);
        }
        return outcome;
    }
}
