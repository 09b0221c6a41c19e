package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.regex.Pattern;

/** Validates a Node's {@code status.declaredFeatures} (KEP-5328). */
final class DeclaredFeaturesValidation {

    private static final Pattern NAME =
            Pattern.compile("[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)?");
    private static final int MAX_LENGTH = 253;

    private DeclaredFeaturesValidation() {}

    static void validate(Field list) {
        FieldErrors errors = list.errors();
        List<String> features = Json.strings(list.value());
        for (int i = 0; i < features.size(); i++) {
            String path = list.item(i).path();
            String feature = features.get(i);
            int order = i == 0 ? 1 : feature.compareTo(features.get(i - 1));
            if (feature.length() > MAX_LENGTH || !NAME.matcher(feature).matches()) {
                errors.invalid(
                        path,
                        feature,
                        "must be a CamelCase name of at most 253 characters, optionally followed by"
                                + " a slash and a sub-feature");
            } else if (order == 0) {
                errors.duplicate(path, feature);
            } else if (order < 0) {
                errors.invalid(path, feature, "list must be sorted alphabetically");
            }
        }
    }
}
