package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates the environment variables that are read from files (KEP-3721). */
final class EnvFileValidation {

    private EnvFileValidation() {}

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            JsonNode containers = spec.path(list);
            for (int i = 0; i < containers.size(); i++) {
                JsonNode variables = containers.get(i).path("env");
                for (int j = 0; j < variables.size(); j++) {
                    JsonNode selector = variables.get(j).path("valueFrom").path("fileKeyRef");
                    if (selector.isObject()) {
                        String place =
                                "%s.%s[%d].env[%d].valueFrom.fileKeyRef"
                                        .formatted(path, list, i, j);
                        validateSelector(selector, place, errors);
                        validateVolume(
                                spec,
                                Json.text(selector, "volumeName"),
                                place + ".volumeName",
                                errors);
                    }
                }
            }
        }
    }

    private static void validateSelector(JsonNode selector, String path, FieldErrors errors) {
        errors.requireValidName(
                path + ".key", Json.text(selector, "key"), NameValidation::environmentVariable);
        errors.requireValidName(
                path + ".volumeName", Json.text(selector, "volumeName"), NameValidation::dnsLabel);
        errors.requireValidName(
                path + ".path", Json.text(selector, "path"), PathValidation::withoutBacksteps);
    }

    private static void validateVolume(
            JsonNode spec, String name, String path, FieldErrors errors) {
        JsonNode volume =
                spec.path("volumes")
                        .valueStream()
                        .filter(each -> Json.text(each, "name").equals(name))
                        .findFirst()
                        .orElse(null);
        if (volume == null) {
            errors.notFound(path, name);
        } else if (!volume.has("emptyDir")) {
            errors.invalid(path, name, "referenced volume must be of type emptyDir");
        }
    }
}
