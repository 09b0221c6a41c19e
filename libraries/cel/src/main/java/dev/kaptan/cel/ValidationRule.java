package dev.kaptan.cel;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * One entry of {@code x-kubernetes-validations}.
 *
 * @param reason null if unset
 * @param optionalOldSelf null if unset
 */
record ValidationRule(
        String rule,
        String message,
        String messageExpression,
        @Nullable String reason,
        String fieldPath,
        @Nullable Boolean optionalOldSelf) {

    static final String FIELD = "x-kubernetes-validations";

    static List<ValidationRule> of(ObjectNode schema) {
        var rules = new ArrayList<ValidationRule>();
        for (JsonNode rule : schema.path(FIELD)) {
            rules.add(
                    new ValidationRule(
                            rule.path("rule").asString(""),
                            rule.path("message").asString(""),
                            rule.path("messageExpression").asString(""),
                            rule.path("reason").isString() ? rule.get("reason").asString() : null,
                            rule.path("fieldPath").asString(""),
                            rule.path("optionalOldSelf").isBoolean()
                                    ? (Boolean) rule.get("optionalOldSelf").booleanValue()
                                    : null));
        }
        return rules;
    }

    boolean isOldSelfOptional() {
        return Boolean.TRUE.equals(optionalOldSelf);
    }

    /** Returns the failure message to use if there is no message expression. */
    String messageOrDefault() {
        return message.isEmpty() ? "failed rule: " + rule.strip() : message.strip();
    }

    /** Returns the text that identifies the rule in errors. */
    String label() {
        return message.isEmpty() ? rule.strip() : message.strip();
    }

    /** Formats the rule as upstream's errors do, with Go's field names and HTML escapes. */
    String toGoJson() {
        return "{\"Rule\":%s,\"Message\":%s,\"MessageExpression\":%s,\"Reason\":%s,\"FieldPath\":%s,\"OptionalOldSelf\":%s}"
                .formatted(
                        quoted(rule),
                        quoted(message),
                        quoted(messageExpression),
                        reason == null ? "null" : quoted(reason),
                        quoted(fieldPath),
                        optionalOldSelf);
    }

    private static String quoted(String text) {
        return tools.jackson.databind.node.StringNode.valueOf(text)
                .toString()
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026");
    }
}
