package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.GoStrings;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the ingress-nginx annotations of one Ingress and remembers which were read, so that the
 * others can be reported. Not thread-safe.
 */
final class NginxAnnotations {

    static final String PREFIX = "nginx.ingress.kubernetes.io/";

    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

    private final Ingress ingress;
    private final IngressProblems problems;
    private final Map<String, String> unread;
    private boolean refused;

    NginxAnnotations(Ingress ingress, IngressProblems problems) {
        this.ingress = ingress;
        this.problems = problems;
        this.unread =
                new TreeMap<>(requireNonNullElse(ingress.getMetadata().getAnnotations(), Map.of()));
    }

    /** Removes an annotation from {@link #unread} and returns its trimmed value. */
    @Nullable String take(String name) {
        var value = unread.remove(PREFIX + name);
        return value == null ? null : value.strip();
    }

    /**
     * Parses an optional setting. An invalid value is reported and ignored, as ingress-nginx does.
     *
     * @param parser throws {@link IllegalArgumentException} for an invalid value
     */
    <T> T setting(String name, Function<String, T> parser, T otherwise) {
        var value = take(name);
        try {
            return value == null ? otherwise : parser.apply(value);
        } catch (IllegalArgumentException e) {
            warn(
                    IngressProblems.BAD_ANNOTATION,
                    "%s%s is ignored: %s".formatted(PREFIX, name, e.getMessage()));
            return otherwise;
        }
    }

    /** Like {@link #essential}, but an empty value, which charts often render, counts as none. */
    <T> @Nullable T essentialUnlessEmpty(String name, Function<String, T> parser) {
        unread.computeIfPresent(PREFIX + name, (_, value) -> value.isBlank() ? null : value);
        return essential(name, parser);
    }

    /** Like {@link #setting}, but without a default. */
    <T> @Nullable T optional(String name, Function<String, T> parser) {
        return setting(name, parser.andThen(Optional::of), Optional.<T>empty()).orElse(null);
    }

    /** Parses an annotation without which no request may pass. An invalid value refuses all. */
    <T> @Nullable T essential(String name, Function<String, T> parser) {
        var value = take(name);
        try {
            return value == null ? null : parser.apply(value);
        } catch (IllegalArgumentException e) {
            refuse(
                    IngressProblems.BAD_ANNOTATION,
                    "%s%s is invalid: %s".formatted(PREFIX, name, e.getMessage()));
            return null;
        }
    }

    boolean flag(String name, boolean otherwise) {
        return setting(name, NginxAnnotations::parseBoolean, otherwise);
    }

    /** Reads an optional setting that must match a pattern. */
    String text(String name, Pattern form, String otherwise) {
        return setting(name, value -> require(form, value), otherwise);
    }

    static String require(Pattern form, String value) {
        if (!form.matcher(value).matches()) {
            throw new IllegalArgumentException("it must match " + form);
        }
        return value;
    }

    static int parseCount(String text) {
        return Integer.parseInt(require(COUNT, text));
    }

    /** Splits a value at commas, and leaves out empty entries. */
    static List<String> parseList(String text) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    static boolean parseBoolean(String text) {
        return GoStrings.parseBool(text)
                .orElseThrow(() -> new IllegalArgumentException("it must be true or false"));
    }

    /** Returns the annotations that nothing has read, by their full names. */
    Map<String, String> unread() {
        return Collections.unmodifiableMap(unread);
    }

    void warn(String reason, String message) {
        problems.report(ingress, reason, message);
    }

    /** Reports a problem because of which the Ingress must not pass any request on. */
    void refuse(String reason, String message) {
        refused = true;
        warn(reason, message + "; requests get status 503");
    }

    boolean isRefused() {
        return refused;
    }
}
