package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IntOrPercentValidation;

import java.util.List;

/**
 * The strategy for PodDisruptionBudgets, based on upstream's registry/policy/poddisruptionbudget.
 */
public final class PodDisruptionBudgetStrategy extends SpecStatusStrategy {

    private static final List<String> COUNTS =
            List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods");

    /** Upstream requires only that the name is a valid path segment. */
    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public void validateCreate(Field budget) {
        Field spec = budget.get("spec");
        spec.invalidIf(
                spec.has("minAvailable") && spec.has("maxUnavailable"),
                "minAvailable and maxUnavailable cannot be both set");
        for (String field : List.of("minAvailable", "maxUnavailable")) {
            IntOrPercentValidation.validate(spec.get(field).or(0), true);
        }
        LabelSelectorValidation.validate(spec.get("selector"));
    }

    @Override
    public void validateStatusUpdate(Field budget, Field old) {
        ConditionValidation.validate(budget.get("status", "conditions"));
        COUNTS.forEach(count -> budget.get("status", count).requireNonNegative());
    }
}
