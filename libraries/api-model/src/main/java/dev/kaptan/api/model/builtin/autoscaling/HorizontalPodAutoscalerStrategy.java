package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Autoscalers of {@code autoscaling/v2}, the form in which they are stored. */
public final class HorizontalPodAutoscalerStrategy extends StatusStrategy {

    private static final int PERIOD_SECONDS = 15;

    @Override
    public void applyDefaults(ObjectNode autoscaler) {
        if (!(autoscaler.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (spec.path("metrics").isEmpty()) {
            spec.putArray("metrics").add(CpuUtilizationMetric.usual());
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            scaleUp(Json.ensureObject(behavior, "scaleUp"));
            scaleDown(Json.ensureObject(behavior, "scaleDown"));
        }
    }

    private static void scaleUp(ObjectNode rules) {
        if (!rules.has("stabilizationWindowSeconds")) {
            rules.put("stabilizationWindowSeconds", 0);
        }
        select(rules);
        if (!rules.has("policies")) {
            ArrayNode policies = rules.putArray("policies");
            policy(policies, "Pods", 4);
            policy(policies, "Percent", 100);
        }
    }

    /** How long it waits is a setting of the controller where the rules do not say. */
    private static void scaleDown(ObjectNode rules) {
        select(rules);
        if (!rules.has("policies")) {
            policy(rules.putArray("policies"), "Percent", 100);
        }
    }

    private static void select(ObjectNode rules) {
        if (!rules.has("selectPolicy")) {
            rules.put("selectPolicy", "Max");
        }
    }

    private static void policy(ArrayNode policies, String type, int value) {
        policies.addObject()
                .put("type", type)
                .put("value", value)
                .put("periodSeconds", PERIOD_SECONDS);
    }

    @Override
    public void prepareForCreate(ObjectNode autoscaler) {
        autoscaler.putObject("status").put("currentReplicas", 0).put("desiredReplicas", 0);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode autoscaler) {
        return HpaValidation.validate(autoscaler);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode autoscaler, ObjectNode old) {
        return HpaValidation.validate(autoscaler);
    }
}
