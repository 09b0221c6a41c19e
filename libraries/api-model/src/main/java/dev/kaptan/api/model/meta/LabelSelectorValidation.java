package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;

/** Rules of LabelSelector objects, wherever they stand. */
public final class LabelSelectorValidation {

    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private LabelSelectorValidation() {}

    /**
     * @param path of the selector in its object
     */
    public static void check(JsonNode selector, String path, FieldErrors errors) {
        errors.addAll(ObjectMetaValidation.labels(selector.path("matchLabels"), path + ".matchLabels"));
        List<JsonNode> expressions = selector.path("matchExpressions").valueStream().toList();
        for (int i = 0; i < expressions.size(); i++) {
            expression(expressions.get(i), path + ".matchExpressions[" + i + "]", errors);
        }
    }

    private static void expression(JsonNode expression, String path, FieldErrors errors) {
        String operator = expression.path("operator").asString("");
        if (!OPERATORS.contains(operator)) {
            errors.invalid(path + ".operator", operator, "not a valid selector operator");
        }
        requirement(expression, path, errors);
    }

    /** Checks an expression whose operator may be one of a later version. */
    public static void requirement(JsonNode expression, String path, FieldErrors errors) {
        countOfValues(expression, path, errors);
        String key = expression.path("key").asString("");
        errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
        values(expression, path, errors);
    }

    /** Checks that there are values where the operator takes some, and none elsewhere. */
    public static void countOfValues(JsonNode expression, String path, FieldErrors errors) {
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

    /** Checks the values of an expression, each of which is that of a label. */
    public static void values(JsonNode expression, String path, FieldErrors errors) {
        JsonNode values = expression.path("values");
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i).asString("");
            errors.invalid(path + ".values[" + i + "]", value, NameValidation.labelValue(value));
        }
    }
}
