package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** The strategy for DeviceTaintRules (KEP-5055). */
public final class DeviceTaintRuleStrategy extends SpecStatusStrategy {

    private static final int MAX_CONDITIONS = 8;

    @Override
    public void validateCreate(Field rule) {
        Field spec = rule.get("spec");
        Field selector = spec.get("deviceSelector");
        if (selector.get("driver").isSet()) {
            VolumeSourceValidation.validateDriverName(selector.get("driver"));
        }
        if (selector.has("pool")) {
            DeviceNames.validatePool(selector.get("pool"));
        }
        selector.get("device").checkIfSet(NameValidation::dnsLabel);
        validateTaint(spec.get("taint"));
    }

    static void validateTaint(Field taint) {
        taint.get("key").check(NameValidation::qualifiedName);
        taint.get("value").check(NameValidation::labelValue);
    }

    @Override
    protected boolean statusUpdateKeepsMetadata() {
        return true;
    }

    @Override
    public void validateStatusUpdate(Field rule, Field old) {
        Field conditions = rule.get("status", "conditions");
        conditions.limitItems(MAX_CONDITIONS);
        ConditionValidation.validate(conditions);
    }
}
