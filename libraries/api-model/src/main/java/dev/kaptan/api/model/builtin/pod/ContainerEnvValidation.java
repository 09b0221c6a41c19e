package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates a container's environment variables as upstream does. */
final class ContainerEnvValidation {

    private ContainerEnvValidation() {}

    static void validate(ObjectNode container, String path, FieldErrors errors) {
        List<ObjectNode> variables = Json.objectsAt(container, "env");
        for (int i = 0; i < variables.size(); i++) {
            validateVariable(variables.get(i), path + ".env[" + i + "]", errors);
        }
        List<ObjectNode> sources = Json.objectsAt(container, "envFrom");
        for (int i = 0; i < sources.size(); i++) {
            validateEnvFrom(sources.get(i), path + ".envFrom", i, errors);
        }
    }

    private static void validateVariable(ObjectNode variable, String path, FieldErrors errors) {
        String name = variable.path("name").asString("");
        errors.requireValidName(path + ".name", name, NameValidation::environmentVariable);
        JsonNode source = variable.path("valueFrom");
        if (!source.isObject()) {
            return;
        }
        String place = path + ".valueFrom";
        if (source.isEmpty()) {
            errors.invalid(
                    place,
                    "",
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`,"
                            + " `secretKeyRef` or `fileKeyRef`");
        } else if (!variable.path("value").asString("").isEmpty()) {
            errors.invalid(place, "", "may not be specified when `value` is not empty");
        } else if (source.size() > 1) {
            errors.invalid(place, "", "may not have more than one field specified at a time");
        }
        validateValueFrom(source, place, errors);
    }

    private static void validateValueFrom(JsonNode source, String path, FieldErrors errors) {
        JsonNode field = source.path("fieldRef");
        if (field.isObject()) {
            DownwardApiValidation.validateFieldRef(
                    field, DownwardApiValidation.ENV_FIELDS, path + ".fieldRef", errors);
        }
        for (String reference : List.of("configMapKeyRef", "secretKeyRef")) {
            JsonNode value = source.path(reference);
            if (value.isObject()) {
                validateReferenceName(value, path + "." + reference, errors);
                String key = value.path("key").asString("");
                errors.requireValidName(
                        path + "." + reference + ".key", key, NameValidation::configKey);
            }
        }
        if (source.path("resourceFieldRef").isObject()) {
            DownwardApiValidation.validateResourceFieldRef(
                    source.path("resourceFieldRef"), false, path + ".resourceFieldRef", errors);
        }
    }

    private static void validateReferenceName(JsonNode reference, String path, FieldErrors errors) {
        String name = reference.path("name").asString("");
        errors.requireValidName(path + ".name", name, NameValidation::dnsSubdomain);
    }

    private static void validateEnvFrom(
            ObjectNode source, String list, int index, FieldErrors errors) {
        String path = list + "[" + index + "]";
        String prefix = source.path("prefix").asString("");
        if (!prefix.isEmpty()) {
            errors.invalid(path + ".prefix", prefix, NameValidation.environmentVariable(prefix));
        }
        boolean map = source.path("configMapRef").isObject();
        boolean secret = source.path("secretRef").isObject();
        if (!map && !secret) {
            errors.invalid(list, "", "must specify one of: `configMapRef` or `secretRef`");
        } else if (map && secret) {
            errors.invalid(list, "", "may not have more than one field specified at a time");
        } else {
            String reference = map ? "configMapRef" : "secretRef";
            validateReferenceName(source.path(reference), path + "." + reference, errors);
        }
    }
}
