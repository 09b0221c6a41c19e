package dev.kaptan.rehearsal.gitops;

import dev.kaptan.helpers.UserException;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code postBuild} variables of a Flux Kustomization. */
final class FluxVariables {
    private static final Pattern VARIABLE =
            Pattern.compile("(\\$?)\\$\\{([A-Za-z_]\\w*)(:?[-=]|//?)?([^${}]*)}");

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
                    var value = variables.getOrDefault(found.group(2), "");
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
                    }
                    return Matcher.quoteReplacement(value);
                });
    }
}
