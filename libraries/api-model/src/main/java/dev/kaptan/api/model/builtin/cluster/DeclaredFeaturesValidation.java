package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import java.util.regex.Pattern;

/** Validates a Node's {@code status.declaredFeatures} (KEP-5328). */
final class DeclaredFeaturesValidation {

    private static final Pattern NAME =
            Pattern.compile("[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)*");
    private static final int MAX_LENGTH = 253;

    private DeclaredFeaturesValidation() {}

    static void validate(Field list) {
        String previous = null;
        for (Field feature : list.items()) {
            String name = feature.text();
            int order = previous == null ? 1 : name.compareTo(previous);
            String invalid = "invalid feature name " + GoStrings.quote(name) + ": must ";
            if (name.length() > MAX_LENGTH) {
                feature.invalid(invalid + "be no more than 253 characters");
            } else if (!NAME.matcher(name).matches()) {
                feature.invalid(
                        invalid
                                + "start with an UpperCamelCase segment, with subsequent segments"
                                + " separated by '/' (e.g., MyFeature or MyFeature/mySubFeature),"
                                + " and contain only alphanumeric characters and slashes");
            } else if (order == 0) {
                feature.duplicate();
            } else if (order < 0) {
                feature.invalid("list must be sorted alphabetically");
            }
            previous = name;
        }
    }
}
