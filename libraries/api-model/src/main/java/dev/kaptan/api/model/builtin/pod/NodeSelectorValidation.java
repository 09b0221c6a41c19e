package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What upstream asks of the terms by which Pods and volumes select Nodes. */
public final class NodeSelectorValidation {

    private static final String NO_OPERATOR = "not a valid selector operator";

    private NodeSelectorValidation() {}

    /** A selector without which its owner has no place. */
    public static void required(JsonNode selector, String path, FieldErrors errors) {
        List<ObjectNode> terms = Json.objectsAt(selector, "nodeSelectorTerms");
        if (selector.isMissingNode()) {
            errors.required(path, "must specify required node constraints");
        } else if (terms.isEmpty()) {
            errors.required(
                    path + ".nodeSelectorTerms", "must have at least one node selector term");
        }
        for (int i = 0; i < terms.size(); i++) {
            term(terms.get(i), path + ".nodeSelectorTerms[" + i + "]", errors);
        }
    }

    static void term(JsonNode term, String path, FieldErrors errors) {
        List<ObjectNode> expressions = Json.objectsAt(term, "matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            expression(expressions.get(i), path + ".matchExpressions[" + i + "]", errors);
        }
        List<ObjectNode> fields = Json.objectsAt(term, "matchFields");
        for (int i = 0; i < fields.size(); i++) {
            field(fields.get(i), path + ".matchFields[" + i + "]", errors);
        }
    }

    private static void expression(JsonNode expression, String path, FieldErrors errors) {
        String operator = expression.path("operator").asString("");
        switch (operator) {
            case "In", "NotIn", "Exists", "DoesNotExist" ->
                    LabelSelectorValidation.countOfValues(expression, path, errors);
            case "Gt", "Lt" -> {
                if (expression.path("values").size() != 1) {
                    errors.required(
                            path + ".values",
                            "must be specified single value when `operator` is 'Lt' or 'Gt'");
                }
            }
            default -> errors.invalid(path + ".operator", operator, NO_OPERATOR);
        }
        LabelSelectorValidation.values(expression, path, errors);
        String key = expression.path("key").asString("");
        errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
    }

    private static void field(JsonNode field, String path, FieldErrors errors) {
        String operator = field.path("operator").asString("");
        JsonNode values = field.path("values");
        if (!operator.equals("In") && !operator.equals("NotIn")) {
            errors.invalid(path + ".operator", operator, NO_OPERATOR);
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
