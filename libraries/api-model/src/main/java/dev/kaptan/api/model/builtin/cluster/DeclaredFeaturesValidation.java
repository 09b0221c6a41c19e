package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.validation.Field;

import java.util.regex.Pattern;

/** Validates a Node's {@code status.declaredFeatures} (KEP-5328). */
final class DeclaredFeaturesValidation {

    private static final Pattern NAME =
            Pattern.compile("[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)?");
    private static final int MAX_LENGTH = 253;

    private DeclaredFeaturesValidation() {}

    static void validate(Field list) {
        String previous = null;
        for (Field feature : list.items()) {
            String name = feature.text();
            int order = previous == null ? 1 : name.compareTo(previous);
            if (name.length() > MAX_LENGTH || !NAME.matcher(name).matches()) {
                feature.invalid(
                        "must be a CamelCase name of at most 253 characters, optionally followed by"
                                + " a slash and a sub-feature");
            } else if (order == 0) {
                feature.duplicate();
            } else if (order < 0) {
                feature.invalid("list must be sorted alphabetically");
            }
            previous = name;
        }
    }
}
