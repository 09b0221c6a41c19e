package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.regex.Pattern;

/** Validates lists of the standard {@code metav1.Condition} type (KEP-1623). */
public final class ConditionValidation {
    private static final Pattern REASON = Pattern.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?");
    private static final int MAX_REASON_LENGTH = 1024;
    private static final int MAX_MESSAGE_LENGTH = 32 * 1024;

    private ConditionValidation() {}

    public static void validate(Field conditions) {
        conditions.requireUnique(condition -> condition.get("type"));
        for (Field condition : conditions.items()) {
            condition.get("type").check(NameValidation::qualifiedName);
            condition.get("status").requireOneOf("False", "True", "Unknown");
            condition
                    .get("observedGeneration")
                    .requireBetween(0, Long.MAX_VALUE, "must be greater than or equal to zero");
            condition
                    .get("lastTransitionTime")
                    .requiredIf(!condition.has("lastTransitionTime"), "");
            condition.get("reason").checkRequired(ConditionValidation::reason);
            condition.get("reason").limitLength(MAX_REASON_LENGTH);
            condition.get("message").limitLength(MAX_MESSAGE_LENGTH);
        }
    }

    private static List<String> reason(String text) {
        return REASON.matcher(text).matches()
                ? List.of()
                : List.of(
                        "a condition reason must start with alphabetic character, optionally"
                            + " followed by a string of alphanumeric characters or '_,:', and must"
                            + " end with an alphanumeric character or '_' (e.g. 'my_name',  or"
                            + " 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or"
                            + " 'ReasonA:ReasonB', regex used for validation is '"
                                + REASON
                                + "')");
    }
}
