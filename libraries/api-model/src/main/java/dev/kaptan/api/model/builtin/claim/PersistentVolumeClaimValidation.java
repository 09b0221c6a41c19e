package dev.kaptan.api.model.builtin.claim;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Validates PersistentVolumeClaims and the fields that they share with PersistentVolumes, as
 * upstream does.
 */
public final class PersistentVolumeClaimValidation {

    private static final List<String> ACCESS_MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");

    private PersistentVolumeClaimValidation() {}

    /** Validates a PersistentVolumeClaim's spec, which is at the given field path. */
    public static void validateSpec(JsonNode spec, String path, FieldErrors errors) {
        validateAccessModes(spec.path("accessModes"), path + ".accessModes", errors);
        validateSize(
                Json.at(spec, "resources", "requests", "storage"),
                path + ".resources[storage]",
                errors);
    }

    public static void validateAccessModes(JsonNode modes, String path, FieldErrors errors) {
        if (modes.isEmpty()) {
            errors.required(path, "at least 1 access mode is required");
            return;
        }
        boolean alone = false;
        for (JsonNode mode : modes) {
            String name = mode.asString("");
            if (!ACCESS_MODES.contains(name)) {
                errors.notSupported(path, name, ACCESS_MODES);
            }
            alone |= name.equals("ReadWriteOncePod");
        }
        if (alone && modes.size() > 1) {
            errors.forbidden(path, "may not use ReadWriteOncePod with other access modes");
        }
    }

    /** Requires the size to be set and greater than zero. */
    public static void validateSize(JsonNode size, String path, FieldErrors errors) {
        if (size.isMissingNode()) {
            errors.required(path);
        } else if (Quantity.parse(size.asString("")).signum() <= 0) {
            errors.invalid(path, size.asString(""), "must be greater than zero");
        }
    }
}
