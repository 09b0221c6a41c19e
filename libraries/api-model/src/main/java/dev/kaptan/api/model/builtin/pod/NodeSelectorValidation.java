package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the node selector terms of Pods and PersistentVolumes as upstream does. */
public final class NodeSelectorValidation {

    private static final String INVALID_OPERATOR = "not a valid selector operator";

    private NodeSelectorValidation() {}

    /** Validates the {@code required} node selector of a node affinity. */
    public static void validateRequired(JsonNode selector, String path, FieldErrors errors) {
        List<ObjectNode> terms = Json.objectsAt(selector, "nodeSelectorTerms");
        if (selector.isMissingNode()) {
            errors.required(path, "must specify required node constraints");
        } else if (terms.isEmpty()) {
            errors.required(
                    path + ".nodeSelectorTerms", "must have at least one node selector term");
        }
        for (int i = 0; i < terms.size(); i++) {
            validateTerm(terms.get(i), path + ".nodeSelectorTerms[" + i + "]", errors);
        }
    }

    static void validateTerm(JsonNode term, String path, FieldErrors errors) {
        validatePreference(term, path, errors);
        new Field(term, path, errors)
                .get("matchExpressions")
                .items()
                .forEach(expression ->
                        LabelSelectorValidation.validateValues(
                                expression.value(), expression.path(), errors));
    }

    /** Validates a preferred term, whose values get only a warning if they are not label values. */
    static void validatePreference(JsonNode term, String path, FieldErrors errors) {
        List<ObjectNode> expressions = Json.objectsAt(term, "matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            validateExpression(expressions.get(i), path + ".matchExpressions[" + i + "]", errors);
        }
        List<ObjectNode> fields = Json.objectsAt(term, "matchFields");
        for (int i = 0; i < fields.size(); i++) {
            validateField(fields.get(i), path + ".matchFields[" + i + "]", errors);
        }
    }

    private static void validateExpression(JsonNode expression, String path, FieldErrors errors) {
        String operator = expression.path("operator").asString("");
        switch (operator) {
            case "In", "NotIn", "Exists", "DoesNotExist" ->
                    LabelSelectorValidation.validateValueCount(expression, path, errors);
            case "Gt", "Lt" -> {
                if (expression.path("values").size() != 1) {
                    errors.required(
                            path + ".values",
                            "must be specified single value when `operator` is 'Lt' or 'Gt'");
                }
            }
            default -> errors.invalid(path + ".operator", operator, INVALID_OPERATOR);
        }

        String key = expression.path("key").asString("");
        errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
    }

    private static void validateField(JsonNode field, String path, FieldErrors errors) {
        String operator = field.path("operator").asString("");
        JsonNode values = field.path("values");
        if (!operator.equals("In") && !operator.equals("NotIn")) {
            errors.invalid(path + ".operator", operator, INVALID_OPERATOR);
        } else if (values.size() != 1) {
            errors.required(
                    path + ".values",
                    "must be only one value when `operator` is 'In' or 'NotIn' for node field"
                            + " selector");
        }
        String key = field.path("key").asString("");
        if (!key.equals("metadata.name")) {
            errors.invalid(path + ".key", key, "not a valid field selector key");
            return;
        }
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i).asString("");
            errors.invalid(path + ".values[" + i + "]", value, NameValidation.dnsSubdomain(value));
        }
    }
}
