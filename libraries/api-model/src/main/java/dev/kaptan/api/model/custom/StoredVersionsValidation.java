package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates a CRD's {@code status.storedVersions}: every stored version must remain in the spec.
 */
final class StoredVersionsValidation {

    private static final String FIELD = "status.storedVersions";

    private StoredVersionsValidation() {}

    static void validate(ObjectNode crd, FieldErrors fieldErrors) {
        JsonNode stored = Json.at(crd, "status", "storedVersions");
        if (stored.isEmpty()) {
            fieldErrors.invalidValue(FIELD, "null", "must have at least one stored version");
            return;
        }
        List<ObjectNode> versions = Json.objectsAt(crd, "spec", "versions");
        for (ObjectNode version : versions) {
            String name = version.path("name").asString("");
            if (version.path("storage").asBoolean(false) && !has(stored, name)) {
                fieldErrors.invalidValue(
                        FIELD,
                        ErrorValueFormatter.format(stored),
                        "must have the storage version " + name);
            }
        }
        for (int i = 0; i < stored.size(); i++) {
            String name = stored.get(i).asString("");
            if (versions.stream().noneMatch(each -> each.path("name").asString("").equals(name))) {
                fieldErrors.invalid(FIELD + "[" + i + "]", name, "must appear in spec.versions");
            }
        }
    }

    private static boolean has(JsonNode names, String name) {
        return names.valueStream().anyMatch(each -> each.asString("").equals(name));
    }
}
