package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for ConfigMaps, based on upstream's registry/core/configmap. */
public final class ConfigMapStrategy implements KindStrategy {

    @Override
    public List<Cause> validateCreate(ObjectNode map) {
        var errors = new FieldErrors();
        long size = ConfigDataValidation.validateKeys(map.path("data"), "data", errors);
        size += ConfigDataValidation.validateKeys(map.path("binaryData"), "binaryData", errors);
        for (String key : map.path("data").propertyNames()) {
            if (map.path("binaryData").has(key)) {
                errors.invalid("data[" + key + "]", key, "duplicate of key present in binaryData");
            }
        }
        if (size > ConfigDataValidation.MAX_BYTES) {
            // Use "[]" as the field path, to match upstream's message.
            errors.tooLong("[]", ConfigDataValidation.MAX_BYTES);
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode map, ObjectNode old) {
        var errors = new FieldErrors();
        ConfigDataValidation.validateImmutable(map, old, List.of("data", "binaryData"), errors);
        errors.addAll(validateCreate(map));
        return errors.causes();
    }
}
