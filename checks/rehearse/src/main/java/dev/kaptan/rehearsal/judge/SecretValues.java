package dev.kaptan.rehearsal.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The values of the Secrets that a rehearsal has seen, which no report may show. */
public final class SecretValues {

    /** A shorter value cannot be told from other text. */
    private static final int MIN_LENGTH = 4;

    /** A shorter value may be a part of another word. */
    private static final int DISTINCT_LENGTH = 8;

    private static final String REDACTED = "(redacted)";

    private final Set<String> values =
            new TreeSet<>(
                    Comparator.comparing(String::length)
                            .reversed()
                            .thenComparing(Comparator.naturalOrder()));
    private final Set<String> names = new HashSet<>();

    /** Removes what a message of the server quotes from a Secret, which may be the whole patch. */
    public static String withoutQuotedValues(String message) {
        return message.replaceAll("Invalid value: \"(?:[^\"\\\\]++|\\\\.)*+\"", "Invalid value")
                .replaceAll("(?s)(, got |\\bmap\\[).*", "");
    }

    /** Takes note of an object or a manifest of any kind. */
    public void add(JsonNode object) {
        names.add(Json.text(object, "metadata", "name"));
        if (!SecretRule.isApplicationSecret(object)) {
            return;
        }
        object.path("stringData").forEach(value -> addValue(value.asString("")));
        for (var value : object.path("data")) {
            addValue(value.asString(""));
            try {
                addValue(new String(Base64.getDecoder().decode(value.asString("")), UTF_8));
            } catch (IllegalArgumentException notEncoded) {
                // The server rejects it.
            }
        }
    }

    /** Takes note of a value that may reach objects other than Secrets. */
    public void addValue(String value) {
        var quoted = JsonNodeFactory.instance.stringNode(value.strip()).toString();
        var escaped = quoted.substring(1, quoted.length() - 1);
        if (value.strip().length() >= MIN_LENGTH) {
            values.addAll(List.of(value.strip(), escaped));
        }
    }

    /**
     * Replaces the values in a text, except those that the name of an object reveals anyway. The
     * text must be neither shortened nor escaped for a report yet.
     */
    public String redact(String text) {
        var redacted = text;
        for (var value : values) {
            if (redacted.contains(value)
                    && names.stream().noneMatch(name -> name.contains(value))) {
                var quoted = Pattern.quote(value);
                redacted =
                        redacted.replaceAll(
                                value.length() >= DISTINCT_LENGTH
                                        ? quoted
                                        : "(?<!\\p{Alnum})" + quoted + "(?!\\p{Alnum})",
                                REDACTED);
            }
        }
        return redacted;
    }
}
