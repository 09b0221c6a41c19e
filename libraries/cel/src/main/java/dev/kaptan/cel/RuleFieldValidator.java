package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;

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

    static void check(ObjectNode schema, String path, FieldErrors errors) {
        int index = 0;
        for (ValidationRule rule : ValidationRule.of(schema)) {
            String place = path + "." + ValidationRule.FIELD + "[" + index++ + "]";
            checkRuleAndMessage(rule, place, errors);
            if (rule.reason() != null && !REASONS.contains(rule.reason())) {
                errors.notSupported(place + ".reason", rule.reason(), REASONS);
            }
            checkFieldPath(rule.fieldPath(), schema, place + ".fieldPath", errors);
        }
    }

    private static void checkRuleAndMessage(ValidationRule rule, String place, FieldErrors errors) {
        String message = rule.message();
        if (rule.rule().isBlank()) {
            errors.required(place + ".rule", "rule is not specified");
        } else if (!message.isEmpty() && message.isBlank()) {
            errors.invalid(place + ".message", message, "must be non-empty if specified");
        } else if (hasLineBreak(message.strip())) {
            errors.invalid(place + ".message", message, "must not contain line breaks");
        } else if (hasLineBreak(rule.rule().strip()) && message.isBlank()) {
            errors.required(
                    place + ".message", "message must be specified if rule contains line breaks");
        }
        if (!rule.messageExpression().isEmpty() && rule.messageExpression().isBlank()) {
            errors.required(
                    place + ".messageExpression",
                    "messageExpression must be non-empty if specified");
        }
    }

    private static void checkFieldPath(
            String path, ObjectNode schema, String place, FieldErrors errors) {
        if (path.isEmpty()) {
            return;
        }
        if (path.isBlank()) {
            errors.invalid(place, path, "must be non-empty if specified");
        }
        if (hasLineBreak(path)) {
            errors.invalid(place, path, "must not contain line breaks");
        }
        if (RuleFieldPath.resolve(path, schema) == null) {
            errors.invalid(place, path, "must be a valid path");
        }
    }

    static boolean hasLineBreak(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }
}
