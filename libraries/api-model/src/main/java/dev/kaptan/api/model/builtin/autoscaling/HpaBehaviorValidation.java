package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates the scaling behavior of a HorizontalPodAutoscaler as upstream does. */
final class HpaBehaviorValidation {

    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;

    private HpaBehaviorValidation() {}

    static void validate(Field behavior) {
        for (String direction : List.of("scaleUp", "scaleDown")) {
            if (behavior.has(direction)) {
                validateScalingRules(behavior.get(direction));
            }
        }
    }

    private static void validateScalingRules(Field rules) {
        Field window = rules.get("stabilizationWindowSeconds");
        window.invalidIf(window.number() < 0, "must be greater than or equal to zero");
        validateMax(window, MAX_WINDOW_SECONDS);
        Field tolerance = rules.get("tolerance");
        tolerance.invalidIf(
                tolerance.quantity().signum() < 0, "must be greater than or equal to 0");
        rules.get("policies").require("must specify at least one Policy");
        for (Field policy : rules.get("policies").items()) {
            policy.get("value").requirePositive();
            policy.get("periodSeconds").requirePositive();
            validateMax(policy.get("periodSeconds"), MAX_PERIOD_SECONDS);
        }
    }

    private static void validateMax(Field seconds, int max) {
        seconds.invalidIf(seconds.number() > max, "must be less than or equal to " + max);
    }
}
