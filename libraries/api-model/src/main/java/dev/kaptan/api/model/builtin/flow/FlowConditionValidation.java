package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.validation.Field;

/**
 * Validates the conditions of FlowSchemas and PriorityLevelConfigurations, which need only a
 * distinct type.
 */
final class FlowConditionValidation {
    private FlowConditionValidation() {}

    static void validate(Field object) {
        Field conditions = object.get("status", "conditions");
        conditions.requireUnique(condition -> condition.get("type"));
        conditions.items().forEach(condition -> condition.get("type").require());
    }
}
