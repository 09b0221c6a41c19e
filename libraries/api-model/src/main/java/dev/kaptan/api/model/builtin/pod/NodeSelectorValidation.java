package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** Validates the node selector terms of Pods and PersistentVolumes as upstream does. */
public final class NodeSelectorValidation {

    private static final String INVALID_OPERATOR = "not a valid selector operator";

    private NodeSelectorValidation() {}

    /** Validates the {@code required} node selector of a node affinity. */
    public static void validateRequired(Field selector) {
        if (selector.isSet()) {
            selector.get("nodeSelectorTerms").require("must have at least one node selector term");
            selector.get("nodeSelectorTerms").items().forEach(NodeSelectorValidation::validateTerm);
        } else {
            selector.required("must specify required node constraints");
        }
    }

    private static void validateTerm(Field term) {
        validatePreference(term);
        term.get("matchExpressions").items().forEach(LabelSelectorValidation::validateValues);
    }

    /** Validates a preferred term, whose values get only a warning if they are not label values. */
    static void validatePreference(Field term) {
        term.get("matchExpressions").items().forEach(NodeSelectorValidation::validateExpression);
        term.get("matchFields").items().forEach(NodeSelectorValidation::validateField);
    }

    private static void validateExpression(Field expression) {
        Field operator = expression.get("operator").or("");
        Field values = expression.get("values");
        switch (operator.text()) {
            case "In", "NotIn", "Exists", "DoesNotExist" ->
                    LabelSelectorValidation.validateValueCount(expression);
            case "Gt", "Lt" ->
                    values.requiredIf(
                            values.size() != 1,
                            "must be specified single value when `operator` is 'Lt' or 'Gt'");
            default -> operator.invalid(INVALID_OPERATOR);
        }
        expression.get("key").check(NameValidation::qualifiedName);
    }

    private static void validateField(Field field) {
        Field operator = field.get("operator").or("");
        Field values = field.get("values");
        if (operator.is("In") || operator.is("NotIn")) {
            values.requiredIf(
                    values.size() != 1,
                    "must be only one value when `operator` is 'In' or 'NotIn' for node field"
                            + " selector");
        } else {
            operator.invalid(INVALID_OPERATOR);
        }
        if (field.get("key").is("metadata.name")) {
            values.items().forEach(value -> value.check(NameValidation::dnsSubdomain));
        } else {
            field.get("key").or("").invalid("not a valid field selector key");
        }
    }
}
