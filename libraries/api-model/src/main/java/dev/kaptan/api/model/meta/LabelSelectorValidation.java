package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.Set;

/** Validates LabelSelector fields of any object. */
public final class LabelSelectorValidation {

    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private LabelSelectorValidation() {}

    /** Validates the label selector. */
    public static void validate(Field selector) {
        ObjectMetaValidation.validateLabels(selector.get("matchLabels"));
        for (Field expression : selector.get("matchExpressions").items()) {
            Field operator = expression.get("operator").or("");
            operator.invalidIf(
                    !OPERATORS.contains(operator.text()), "not a valid selector operator");
            validateRequirement(expression);
        }
    }

    /** Validates a {@code matchExpressions} entry, tolerating unknown operators. */
    public static void validateRequirement(Field expression) {
        validateValueCount(expression);
        expression.get("key").check(NameValidation::qualifiedName);
        validateValues(expression);
    }

    /** Requires {@code values} for In and NotIn, and forbids them for Exists and DoesNotExist. */
    public static void validateValueCount(Field expression) {
        Field values = expression.get("values");
        switch (expression.get("operator").text()) {
            case "In", "NotIn" ->
                    values.require("must be specified when `operator` is 'In' or 'NotIn'");
            case "Exists", "DoesNotExist" ->
                    values.forbiddenIf(
                            !values.isEmpty(),
                            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
            default -> {}
        }
    }

    /** Validates each value of an expression as a label value. */
    public static void validateValues(Field expression) {
        expression.get("values").items().forEach(value -> value.check(NameValidation::labelValue));
    }
}
