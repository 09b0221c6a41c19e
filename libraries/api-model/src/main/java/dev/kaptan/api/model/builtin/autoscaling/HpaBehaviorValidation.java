package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the scaling behavior of a HorizontalPodAutoscaler as upstream does. */
final class HpaBehaviorValidation {

    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;

    private HpaBehaviorValidation() {}

    static void validate(JsonNode behavior, FieldErrors errors) {
        for (String direction : List.of("scaleUp", "scaleDown")) {
            if (behavior.has(direction)) {
                validateScalingRules(
                        behavior.path(direction), "spec.behavior." + direction, errors);
            }
        }
    }

    private static void validateScalingRules(JsonNode rules, String path, FieldErrors errors) {
        long window = rules.path("stabilizationWindowSeconds").asLong(0);
        if (window < 0) {
            errors.invalid(
                    path + ".stabilizationWindowSeconds",
                    window,
                    "must be greater than or equal to zero");
        }
        validateMax(window, MAX_WINDOW_SECONDS, path + ".stabilizationWindowSeconds", errors);
        List<ObjectNode> policies = Json.objectsAt(rules, "policies");
        if (policies.isEmpty()) {
            errors.required(path + ".policies", "must specify at least one Policy");
        }
        for (int i = 0; i < policies.size(); i++) {
            String place = path + ".policies[" + i + "]";
            for (String field : List.of("value", "periodSeconds")) {
                long value = policies.get(i).path(field).asLong(0);
                if (value <= 0) {
                    errors.invalid(place + "." + field, value, "must be greater than zero");
                }
            }
            long period = policies.get(i).path("periodSeconds").asLong(0);
            validateMax(period, MAX_PERIOD_SECONDS, place + ".periodSeconds", errors);
        }
    }

    private static void validateMax(long value, int max, String path, FieldErrors errors) {
        if (value > max) {
            errors.invalid(path, value, "must be less than or equal to " + max);
        }
    }
}
