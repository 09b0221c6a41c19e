package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates a container's environment variables as upstream does. */
final class ContainerEnvValidation {

    private ContainerEnvValidation() {}

    static void validate(Field container) {
        container.get("env").items().forEach(ContainerEnvValidation::validateVariable);
        Field sources = container.get("envFrom");
        sources.items().forEach(source -> validateEnvFrom(source, sources));
    }

    private static void validateVariable(Field variable) {
        variable.get("name").checkRequired(NameValidation::environmentVariable);
        Field source = variable.get("valueFrom");
        if (!source.isSet()) {
            return;
        }
        if (source.isEmpty()) {
            source.invalid(
                    "",
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`,"
                            + " `secretKeyRef` or `fileKeyRef`");
        } else if (!variable.get("value").isEmpty()) {
            source.invalid("", "may not be specified when `value` is not empty");
        } else if (source.size() > 1) {
            source.invalid("", "may not have more than one field specified at a time");
        }
        validateValueFrom(source);
    }

    private static void validateValueFrom(Field source) {
        if (source.has("fieldRef")) {
            DownwardApiValidation.validateFieldRef(
                    source.get("fieldRef"), DownwardApiValidation.ENV_FIELDS);
        }
        for (String reference : List.of("configMapKeyRef", "secretKeyRef")) {
            if (source.has(reference)) {
                source.get(reference, "name").check(NameValidation::dnsSubdomain);
                source.get(reference, "key").checkRequired(NameValidation::configKey);
            }
        }
        if (source.has("resourceFieldRef")) {
            DownwardApiValidation.validateResourceFieldRef(source.get("resourceFieldRef"), false);
        }
    }

    private static void validateEnvFrom(Field source, Field list) {
        source.get("prefix").checkIfNotEmpty(NameValidation::environmentVariable);
        boolean map = source.has("configMapRef");
        boolean secret = source.has("secretRef");
        if (!map && !secret) {
            list.invalid("", "must specify one of: `configMapRef` or `secretRef`");
        } else if (map && secret) {
            list.invalid("", "may not have more than one field specified at a time");
        } else {
            source.get(map ? "configMapRef" : "secretRef", "name")
                    .checkRequired(NameValidation::dnsSubdomain);
        }
    }
}
