package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.names.NameValidation;

import java.util.HashSet;

/** Validates the review versions that an admission or conversion webhook accepts. */
public final class ReviewVersionsValidation {
    private ReviewVersionsValidation() {}

    /**
     * @param missing the detail of the error if the list is empty
     */
    public static void validate(Field versions, String missing) {
        if (versions.isEmpty()) {
            versions.required(missing);
            return;
        }
        var seen = new HashSet<String>();
        for (Field version : versions.items()) {
            if (seen.add(version.text())) {
                version.check(NameValidation::dns1035Label);
            } else {
                version.invalid("duplicate version");
            }
        }
        versions.invalidIf(
                !seen.contains("v1") && !seen.contains("v1beta1"),
                "must include at least one of v1, v1beta1");
    }
}
