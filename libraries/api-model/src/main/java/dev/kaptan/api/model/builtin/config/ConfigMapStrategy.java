package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** The strategy for ConfigMaps, based on upstream's registry/core/configmap. */
public final class ConfigMapStrategy implements KindStrategy {

    @Override
    public void validateCreate(Field map) {
        Field data = map.get("data");
        Field binary = map.get("binaryData");
        long size =
                ConfigDataValidation.validateKeys(data, false)
                        + ConfigDataValidation.validateKeys(binary, true);
        for (String key : data.keys()) {
            if (binary.has(key)) {
                data.key(key).invalid(key, "duplicate of key present in binaryData");
            }
        }
        if (size > ConfigDataValidation.MAX_BYTES) {
            // Use "[]" as the field path, to match upstream's message.
            map.reportedAt("[]").tooLong(ConfigDataValidation.MAX_BYTES);
        }
    }

    @Override
    public void validateUpdate(Field map, Field old) {
        ConfigDataValidation.validateImmutable(map, old, List.of("data", "binaryData"));
        validateCreate(map);
    }
}
