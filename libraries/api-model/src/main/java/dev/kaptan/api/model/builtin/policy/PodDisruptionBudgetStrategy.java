package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for PodDisruptionBudgets, based on upstream's registry/policy/poddisruptionbudget.
 */
public final class PodDisruptionBudgetStrategy extends SpecStatusStrategy {

    private static final List<String> COUNTS =
            List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods");

    /** Upstream requires only that the name is a valid path segment. */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode budget) {
        var errors = new FieldErrors();
        JsonNode spec = budget.path("spec");
        if (spec.has("minAvailable") && spec.has("maxUnavailable")) {
            errors.invalidValue("spec", spec, "minAvailable and maxUnavailable cannot be both set");
        }
        for (String field : List.of("minAvailable", "maxUnavailable")) {
            validateIntOrPercent(spec.path(field), "spec." + field, errors);
        }
        LabelSelectorValidation.validate(spec.path("selector"), "spec.selector", errors);
        return errors.causes();
    }

    private static void validateIntOrPercent(JsonNode amount, String path, FieldErrors errors) {
        if (amount.isNumber()) {
            errors.requireNonNegative(path, amount.asLong());
        } else if (amount.isString()) {
            String text = amount.asString();
            if (!text.matches("[0-9]+%")) {
                errors.invalid(
                        path,
                        text,
                        "a valid percent string must be a numeric string followed by an ending '%'"
                            + " (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
            } else if (text.length() > 3 && !text.equals("100%")) {
                errors.invalid(path, text, "must not be greater than 100%");
            }
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode budget, ObjectNode old) {
        return validateCreate(budget);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode budget, ObjectNode old) {
        var errors = new FieldErrors();
        ConditionValidation.validate(
                Json.at(budget, "status", "conditions"), "status.conditions", errors);
        COUNTS.forEach(count ->
                errors.requireNonNegative(
                        "status." + count, Json.at(budget, "status", count).asLong(0)));
        return errors.causes();
    }
}
