package dev.kaptan.api.model.release;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives errors and warnings the form that they have in a release, as {@code messages.yaml}
 * declares. Validation itself then needs no release.
 */
public final class ReleaseMessages {
    /**
     * One entry of that file.
     *
     * @param replacement null to omit the error or warning
     */
    private record Change(
            Predicate<KubernetesRelease> releases,
            Pattern kinds,
            Pattern match,
            @Nullable String replacement) {
        static Change of(Predicate<KubernetesRelease> releases, JsonNode entry) {
            return new Change(
                    releases,
                    Pattern.compile(entry.path("kinds").asString(".*")),
                    Pattern.compile(
                            entry.required(entry.has("omit") ? "omit" : "replace").asString()),
                    entry.has("omit") ? null : entry.required("with").asString());
        }

        @Nullable String apply(String text) {
            Matcher found = match.matcher(text);
            if (replacement == null) {
                return found.find() ? null : text;
            }
            return found.replaceFirst(replacement);
        }
    }

    /** Is read for the first error or warning. */
    private static final class Declared {
        static final List<Change> CHANGES =
                ReleaseApi.resource("messages.yaml")
                        .propertyStream()
                        .flatMap(section ->
                                section.getValue()
                                        .valueStream()
                                        .map(entry -> Change.of(releases(section.getKey()), entry)))
                        .toList();

        private static Predicate<KubernetesRelease> releases(String heading) {
            String[] words = heading.split(" ", 2);
            var first = KubernetesRelease.parse(words[1]);
            return release -> release.isAtLeast(first) == words[0].equals("since");
        }
    }

    private static final String SEPARATOR = " => ";

    private static final Map<String, String> REASONS =
            Map.of(
                    "Duplicate value", "FieldValueDuplicate",
                    "Forbidden", "FieldValueForbidden",
                    "Invalid value", "FieldValueInvalid",
                    "Required value", "FieldValueRequired",
                    "Too long", "FieldValueTooLong",
                    "Unsupported value", "FieldValueNotSupported");

    private ReleaseMessages() {}

    /** Returns the message of an Event or a condition as the release words it. */
    public static String of(KubernetesRelease release, String message) {
        return Objects.requireNonNullElse(text(release, "", message), message);
    }

    /** Returns the causes that the release reports for an object of a kind. */
    public static List<Cause> causes(KubernetesRelease release, String kind, List<Cause> causes) {
        return causes.stream()
                .map(cause -> cause(release, kind, cause))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the warnings that the release gives for an object of a kind. */
    public static List<String> warnings(
            KubernetesRelease release, String kind, List<String> warnings) {
        return warnings.stream()
                .map(warning -> text(release, kind, warning))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable Cause cause(KubernetesRelease release, String kind, Cause cause) {
        String current = cause.field() + SEPARATOR + cause.message();
        String changed = text(release, kind, current);
        if (changed == null) {
            return null;
        }
        if (changed.equals(current)) {
            return cause;
        }
        String[] parts = changed.split(SEPARATOR, 2);
        String type = type(parts[1]);
        return new Cause(
                type.equals(type(cause.message()))
                        ? cause.reason()
                        : REASONS.getOrDefault(type, cause.reason()),
                parts[1],
                parts[0]);
    }

    private static String type(String message) {
        return message.split(":", 2)[0];
    }

    private static @Nullable String text(KubernetesRelease release, String kind, String current) {

        String text = current;
        for (Change change : Declared.CHANGES) {
            if (text != null
                    && change.releases().test(release)
                    && change.kinds().matcher(kind).matches()) {
                text = change.apply(text);
            }
        }
        return text;
    }
}
