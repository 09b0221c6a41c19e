package dev.kaptan.rehearsal.gitops;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;

import tools.jackson.databind.JsonNode;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code postBuild} variables of a Flux Kustomization, and the single values of a release. */
final class FluxVariables {
    private static final Pattern VARIABLE =
            Pattern.compile("(\\$?)\\$\\{([A-Za-z_]\\w*)(:?[-=]|//?)?([^${}]*)}");

    private static final Pattern SUBSTRING = Pattern.compile(":(\\d{1,9})(?::(\\d{1,9}))?");

    private FluxVariables() {}

    /**
     * Replaces {@code ${NAME}}, with a default or a replacement as in Bash.
     *
     * @param guess whether an unknown variable gets a value that is made from its name, instead of
     *     failing the build
     */
    static String substitute(String text, Map<String, String> variables, boolean guess) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> {
                    var operator = Objects.requireNonNullElse(found.group(3), "");
                    var value = variables.getOrDefault(found.group(2), "").replace("\n", "");
                    if (!found.group(1).isEmpty()) {
                        value = found.group().substring(1);
                    } else if (operator.matches(":?[-=]")) {
                        value = value.isEmpty() ? found.group(4) : value;
                    } else if (!variables.containsKey(found.group(2))) {
                        if (!guess) {
                            throw new UserException(
                                    "post build failed: variable not set (strict mode): \"%s\""
                                            .formatted(found.group(2)));
                        }
                        value = found.group(2).toLowerCase(Locale.ROOT).replace('_', '-');
                    } else if (operator.startsWith("/")) {
                        var parts = (found.group(4) + "/").split("/", -1);
                        value =
                                operator.equals("//")
                                        ? value.replace(parts[0], parts[1])
                                        : value.replaceFirst(
                                                Pattern.quote(parts[0]),
                                                Matcher.quoteReplacement(parts[1]));
                    } else {
                        value = modified(value, found.group(4));
                    }
                    return Matcher.quoteReplacement(value);
                });
    }

    /**
     * @throws UserException for a form of Bash that is not supported, such as a pattern
     */
    private static String modified(String value, String modifier) {
        var range = SUBSTRING.matcher(modifier);
        if (range.matches()) {
            var rest = value.substring(Math.min(value.length(), Integer.parseInt(range.group(1))));
            return range.group(2) == null
                    ? rest
                    : rest.substring(0, Math.min(rest.length(), Integer.parseInt(range.group(2))));
        }
        return switch (modifier) {
            case "" -> value;
            case "^^" -> value.toUpperCase(Locale.ROOT);
            case ",," -> value.toLowerCase(Locale.ROOT);
            default ->
                    throw new UserException(
                            "the modifier %s of a variable is not supported".formatted(modifier));
        };
    }

    /** Returns Helm's option for an entry of {@code valuesFrom} that has a target path. */
    static String assignment(JsonNode reference, String text) {
        var path = Json.text(reference, "targetPath");
        if (reference.path("literal").asBoolean(false)) {
            return "--set-string=" + path + "=" + text.replaceAll("[\\\\,\\[\\]{}]", "\\\\$0");
        }
        return text.matches("(?s)(['\"]).*\\1")
                ? "--set-string=" + path + "=" + text.replaceAll("\\A['\"]+|['\"]+\\z", "")
                : "--set=" + path + "=" + text;
    }
}
