package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;

/** Validates LabelSelector fields of any object. */
public final class LabelSelectorValidation {

    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private LabelSelectorValidation() {}

    /** Validates the label selector at the given field path. */
    public static void validate(JsonNode selector, String path, FieldErrors errors) {
        errors.addAll(
                ObjectMetaValidation.validateLabels(
                        selector.path("matchLabels"), path + ".matchLabels"));
        List<JsonNode> expressions = selector.path("matchExpressions").valueStream().toList();
        for (int i = 0; i < expressions.size(); i++) {
            validateExpression(expressions.get(i), path + ".matchExpressions[" + i + "]", errors);
        }
    }

    private static void validateExpression(JsonNode expression, String path, FieldErrors errors) {
        String operator = expression.path("operator").asString("");
        if (!OPERATORS.contains(operator)) {
            errors.invalid(path + ".operator", operator, "not a valid selector operator");
        }
        validateRequirement(expression, path, errors);
    }

    /** Validates a {@code matchExpressions} entry, tolerating unknown operators. */
    public static void validateRequirement(JsonNode expression, String path, FieldErrors errors) {
        validateValueCount(expression, path, errors);
        String key = expression.path("key").asString("");
        errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
        validateValues(expression, path, errors);
    }

    /** Requires {@code values} for In and NotIn, and forbids them for Exists and DoesNotExist. */
    public static void validateValueCount(JsonNode expression, String path, FieldErrors errors) {
        boolean hasValues = !expression.path("values").isEmpty();
        switch (expression.path("operator").asString("")) {
            case "In", "NotIn" -> {
                if (!hasValues) {
                    errors.required(
                            path + ".values",
                            "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (hasValues) {
                    errors.forbidden(
                            path + ".values",
                            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            default -> {}
        }
    }

    /** Validates each value of an expression as a label value. */
    public static void validateValues(JsonNode expression, String path, FieldErrors errors) {
        JsonNode values = expression.path("values");
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i).asString("");
            errors.invalid(path + ".values[" + i + "]", value, NameValidation.labelValue(value));
        }
    }
}
