package dev.kaptan.api.model.builtin.claim;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** What upstream asks of claims, and of the volumes that they are bound to. */
public final class PersistentVolumeClaimValidation {

    private static final List<String> ACCESS_MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");

    private PersistentVolumeClaimValidation() {}

    /**
     * @param path of the claim's spec in its object
     */
    public static void spec(JsonNode spec, String path, FieldErrors errors) {
        accessModes(spec.path("accessModes"), path + ".accessModes", errors);
        size(
                Json.at(spec, "resources", "requests", "storage"),
                path + ".resources[storage]",
                errors);
    }

    public static void accessModes(JsonNode modes, String path, FieldErrors errors) {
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

    /** A size must be there and be more than nothing. */
    public static void size(JsonNode size, String path, FieldErrors errors) {
        if (size.isMissingNode()) {
            errors.required(path);
        } else if (Quantity.parse(size.asString("")).signum() <= 0) {
            errors.invalid(path, size.asString(""), "must be greater than zero");
        }
    }
}
