package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What upstream asks of how fast an autoscaler may change a count. */
final class HpaBehaviorValidation {

    private static final int LONGEST_WINDOW_SECONDS = 3600;
    private static final int LONGEST_PERIOD_SECONDS = 1800;

    private HpaBehaviorValidation() {}

    static void validate(JsonNode behavior, FieldErrors errors) {
        for (String direction : List.of("scaleUp", "scaleDown")) {
            if (behavior.has(direction)) {
                rules(behavior.path(direction), "spec.behavior." + direction, errors);
            }
        }
    }

    private static void rules(JsonNode rules, String path, FieldErrors errors) {
        long window = rules.path("stabilizationWindowSeconds").asLong(0);
        if (window < 0) {
            errors.invalid(
                    path + ".stabilizationWindowSeconds",
                    window,
                    "must be greater than or equal to zero");
        }
        most(window, LONGEST_WINDOW_SECONDS, path + ".stabilizationWindowSeconds", errors);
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
            most(period, LONGEST_PERIOD_SECONDS, place + ".periodSeconds", errors);
        }
    }

    private static void most(long value, int most, String path, FieldErrors errors) {
        if (value > most) {
            errors.invalid(path, value, "must be less than or equal to " + most);
        }
    }
}
