package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;

/**
 * Validates a CRD's {@code status.storedVersions}: every stored version must remain in the spec.
 */
final class StoredVersionsValidation {

    private StoredVersionsValidation() {}

    static void validate(Field crd) {
        Field stored = crd.get("status", "storedVersions");
        if (stored.isEmpty()) {
            stored.invalidValue("null", "must have at least one stored version");
            return;
        }
        var names = new HashSet<String>();
        for (Field version : crd.get("spec", "versions").items()) {
            String name = version.get("name").text();
            names.add(name);
            if (version.get("storage").flag() && !stored.texts().contains(name)) {
                stored.invalidValue(
                        ErrorValueFormatter.format(stored.value()),
                        "must have the storage version " + name);
            }
        }
        for (Field name : stored.items()) {
            name.invalidIf(!names.contains(name.text()), "must appear in spec.versions");
        }
    }
}
