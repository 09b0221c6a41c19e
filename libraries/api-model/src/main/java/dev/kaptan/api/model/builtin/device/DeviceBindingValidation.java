package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.List;

/** Validates the conditions that the binding of a Pod to a device waits for (KEP-5007). */
final class DeviceBindingValidation {
    private static final int MAX_CONDITIONS = 4;

    private DeviceBindingValidation() {}

    /** Validates a device of a ResourceSlice, or the result of allocating it. */
    static void validate(Field device) {
        Field ready = device.get("bindingConditions");
        Field failed = device.get("bindingFailureConditions");
        for (Field conditions : List.of(ready, failed)) {
            conditions.limitItems(MAX_CONDITIONS);
            conditions.items().forEach(condition -> condition.check(NameValidation::qualifiedName));
            conditions.requireUnique(condition -> condition);
        }
        var awaited = new HashSet<>(ready.texts());
        for (Field condition : failed.items()) {
            condition.invalidIf(
                    awaited.contains(condition.text()),
                    "bindingFailureConditions must not overlap with bindingConditions");
        }
        ready.invalidIf(
                ready.isEmpty() && !failed.isEmpty(),
                "bindingConditions are required to use bindingFailureConditions");
        failed.invalidIf(
                failed.isEmpty() && !ready.isEmpty(),
                "bindingFailureConditions are required to use bindingConditions");
    }
}
