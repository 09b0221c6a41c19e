package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates the conditions of FlowSchemas and PriorityLevelConfigurations, which need only a
 * distinct type.
 */
final class FlowConditionValidation {
    private FlowConditionValidation() {}

    static List<Cause> validate(ObjectNode object) {
        Field conditions = Field.of(object).get("status", "conditions");
        conditions.requireUnique(condition -> condition.get("type"));
        conditions.items().forEach(condition -> condition.get("type").require());
        return conditions.causes();
    }
}
