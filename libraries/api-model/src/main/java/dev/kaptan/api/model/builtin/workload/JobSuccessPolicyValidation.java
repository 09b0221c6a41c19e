package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the success policy of an indexed Job as upstream does (KEP-3998). */
final class JobSuccessPolicyValidation {

    private static final int MAX_RULES = 20;

    private JobSuccessPolicyValidation() {}

    /** Validates the success policy in a Job's spec, which is at the given field path. */
    static void validate(JsonNode spec, String path, FieldErrors errors) {
        JsonNode policy = spec.path("successPolicy");
        String place = path + ".successPolicy";
        if (!policy.isObject()) {
            return;
        }
        if (!spec.path("completionMode").asString("").equals("Indexed")) {
            errors.invalidValue(place, policy, "requires indexed completion mode");
            return;
        }
        List<ObjectNode> rules = Json.objectsAt(policy, "rules");
        if (rules.isEmpty()) {
            errors.required(
                    place + ".rules",
                    "at least one rules must be specified when the successPolicy is specified");
        } else if (rules.size() > MAX_RULES) {
            errors.tooMany(place + ".rules", rules.size(), MAX_RULES);
        }
        for (int i = 0; i < rules.size(); i++) {
            validateRule(
                    rules.get(i),
                    spec.path("completions").asLong(0),
                    place + ".rules[" + i + "]",
                    errors);
        }
    }

    private static void validateRule(
            ObjectNode rule, long completions, String path, FieldErrors errors) {
        boolean listed = rule.has("succeededIndexes");
        if (!listed && !rule.has("succeededCount")) {
            errors.required(
                    path, "at least one of succeededCount or succeededIndexes must be specified");
            return;
        }
        long indexes = 0;
        if (listed) {
            String text = rule.path("succeededIndexes").asString("");
            try {
                indexes = JobIndexes.parse(text, completions).count();
            } catch (IllegalArgumentException e) {
                errors.invalid(
                        path + ".succeededIndexes",
                        text,
                        "error parsing succeededIndexes: " + e.getMessage());
            }
        }
        String place = path + ".succeededCount";
        long needed = rule.path("succeededCount").asLong(0);
        errors.requireNonNegative(place, needed);
        if (rule.has("succeededCount") && needed > completions) {
            errors.invalid(
                    place,
                    needed,
                    "must be less than or equal to %d (the number of specified completions)"
                            .formatted(completions));
        }
        if (listed && needed > indexes) {
            errors.invalid(
                    place,
                    needed,
                    "must be less than or equal to %d (the number of indexes in the specified succeededIndexes field)"
                            .formatted(indexes));
        }
    }
}
