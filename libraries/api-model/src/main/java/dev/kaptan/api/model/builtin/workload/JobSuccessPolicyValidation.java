package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.validation.Field;

/** Validates the success policy of an indexed Job as upstream does (KEP-3998). */
final class JobSuccessPolicyValidation {

    private static final int MAX_RULES = 20;

    private JobSuccessPolicyValidation() {}

    /** Validates the success policy in a Job's spec. */
    static void validate(Field spec) {
        Field policy = spec.get("successPolicy");
        if (!policy.isSet()) {
            return;
        }
        if (!spec.get("completionMode").is("Indexed")) {
            policy.invalid("requires indexed completion mode");
            return;
        }
        Field rules = policy.get("rules");
        rules.require("at least one rules must be specified when the successPolicy is specified");
        rules.limitItems(MAX_RULES);
        rules.items().forEach(rule -> validateRule(rule, spec.get("completions").number()));
    }

    private static void validateRule(Field rule, long completions) {
        Field listed = rule.get("succeededIndexes");
        Field needed = rule.get("succeededCount");
        rule.requiredIf(
                !listed.isSet() && !needed.isSet(),
                "at least one of succeededCount or succeededIndexes must be specified");
        long indexes = 0;
        if (listed.isSet()) {
            try {
                indexes = JobIndexes.parse(listed.text(), completions).count();
            } catch (IllegalArgumentException e) {
                listed.invalid("error parsing succeededIndexes: " + e.getMessage());
            }
        }
        needed.requireNonNegative();
        needed.invalidIf(
                needed.isSet() && needed.number() > completions,
                "must be less than or equal to %d (the number of specified completions)"
                        .formatted(completions));
        needed.invalidIf(
                listed.isSet() && needed.number() > indexes,
                "must be less than or equal to %d (the number of indexes in the specified succeededIndexes field)"
                        .formatted(indexes));
    }
}
