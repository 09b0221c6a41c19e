package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text with {@link NginxVariables}, written as {@code $name} or {@code ${name}}. */
record NginxTemplate(String text) {
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|([1-9]|\\w*))");

    /** Limits how much longer than the request the result can be. */
    private static final int MAX_VARIABLES = 16;

    NginxTemplate {
        if (!PRINTABLE.matcher(text).matches()) {
            throw new IllegalArgumentException("it must be printable ASCII");
        }
        var used = VARIABLE.matcher(text).results().map(NginxTemplate::name).toList();
        used.forEach(NginxVariables::lookUp);
        if (used.size() > MAX_VARIABLES) {
            throw new IllegalArgumentException("it has too many variables");
        }
    }

    private static String name(MatchResult variable) {
        return requireNonNullElse(variable.group(1), variable.group(2));
    }

    /** Returns a header value. A decoded path can have line breaks, which must not end it. */
    String expand(NginxVariables variables) {
        return expand(variables, (_, value) -> NginxUri.encodeControls(value));
    }

    /**
     * @param encoder returns the text for a variable's name and value
     */
    String expand(NginxVariables variables, BinaryOperator<String> encoder) {
        return VARIABLE.matcher(text)
                .replaceAll(each ->
                        Matcher.quoteReplacement(
                                encoder.apply(name(each), variables.get(name(each)))))
                .strip();
    }
}
