package dev.kaptan.cel;

import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates the fields of an {@code x-kubernetes-validations} entry without compiling its
 * expressions.
 */
final class RuleFieldValidator {

    private static final List<String> REASONS =
            List.of(
                    "FieldValueDuplicate",
                    "FieldValueForbidden",
                    "FieldValueInvalid",
                    "FieldValueRequired");

    private RuleFieldValidator() {}

    static void check(Field schema) {
        for (Field rule : schema.get(ValidationRule.FIELD).items()) {
            checkRuleAndMessage(rule);
            if (rule.has("reason")) {
                rule.get("reason").requireOneOf(REASONS);
            }
            checkFieldPath(rule.get("fieldPath"), schema.object());
        }
    }

    private static void checkRuleAndMessage(Field rule) {
        String text = rule.get("rule").text();
        Field message = rule.get("message");
        if (text.isBlank()) {
            rule.get("rule").required("rule is not specified");
        } else if (!message.isEmpty() && message.text().isBlank()) {
            message.invalid("must be non-empty if specified");
        } else if (hasLineBreak(message.text().strip())) {
            message.invalid("must not contain line breaks");
        } else if (hasLineBreak(text.strip())) {
            message.require("message must be specified if rule contains line breaks");
        }
        Field expression = rule.get("messageExpression");
        expression.requiredIf(
                !expression.isEmpty() && expression.text().isBlank(),
                "messageExpression must be non-empty if specified");
    }

    private static void checkFieldPath(Field path, ObjectNode schema) {
        if (!path.isEmpty()) {
            path.invalidIf(path.text().isBlank(), "must be non-empty if specified");
            path.invalidIf(hasLineBreak(path.text()), "must not contain line breaks");
            path.invalidIf(
                    RuleFieldPath.resolve(path.text(), schema) == null, "must be a valid path");
        }
    }

    static boolean hasLineBreak(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }
}
