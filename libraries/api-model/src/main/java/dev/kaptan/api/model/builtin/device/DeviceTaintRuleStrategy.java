package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for DeviceTaintRules (KEP-5055). */
public final class DeviceTaintRuleStrategy extends SpecStatusStrategy {

    private static final int MAX_CONDITIONS = 8;

    @Override
    public List<Cause> validateCreate(ObjectNode rule) {
        Field spec = Field.of(rule).get("spec");
        Field selector = spec.get("deviceSelector");
        if (selector.get("driver").isSet()) {
            VolumeSourceValidation.validateDriverName(selector.get("driver"));
        }
        selector.get("pool").checkIfSet(DeviceNames::pool);
        selector.get("device").checkIfSet(NameValidation::dnsLabel);
        spec.get("taint", "value").check(NameValidation::labelValue);
        return spec.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode rule, ObjectNode old) {
        return validateCreate(rule);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode rule, ObjectNode old) {
        var errors = new FieldErrors();
        JsonNode conditions = Json.at(rule, "status", "conditions");
        if (conditions.size() > MAX_CONDITIONS) {
            errors.tooMany("status.conditions", conditions.size(), MAX_CONDITIONS);
        }
        ConditionValidation.validate(conditions, "status.conditions", errors);
        return errors.causes();
    }
}
