package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for HorizontalPodAutoscalers in {@code autoscaling/v2}, the storage version. */
public final class HorizontalPodAutoscalerStrategy extends StatusStrategy {

    private static final int PERIOD_SECONDS = 15;

    private final KubernetesRelease release;

    public HorizontalPodAutoscalerStrategy(KubernetesRelease release) {
        this.release = release;
    }

    @Override
    public void applyDefaults(ObjectNode autoscaler) {
        if (!(autoscaler.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (spec.path("metrics").isEmpty()) {
            spec.putArray("metrics").add(CpuUtilizationMetric.defaultSpec());
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            defaultScaleUp(Json.ensureObject(behavior, "scaleUp"));
            defaultScaleDown(Json.ensureObject(behavior, "scaleDown"));
        }
    }

    private static void defaultScaleUp(ObjectNode rules) {
        if (!rules.has("stabilizationWindowSeconds")) {
            rules.put("stabilizationWindowSeconds", 0);
        }
        defaultSelectPolicy(rules);
        if (!rules.has("policies")) {
            ArrayNode policies = rules.putArray("policies");
            addPolicy(policies, "Pods", 4);
            addPolicy(policies, "Percent", 100);
        }
    }

    /**
     * Defaults the scale-down rules, except the stabilization window, whose default is a controller
     * setting.
     */
    private static void defaultScaleDown(ObjectNode rules) {
        defaultSelectPolicy(rules);
        if (!rules.has("policies")) {
            addPolicy(rules.putArray("policies"), "Percent", 100);
        }
    }

    private static void defaultSelectPolicy(ObjectNode rules) {
        if (!rules.has("selectPolicy")) {
            rules.put("selectPolicy", "Max");
        }
    }

    private static void addPolicy(ArrayNode policies, String type, int value) {
        policies.addObject()
                .put("type", type)
                .put("value", value)
                .put("periodSeconds", PERIOD_SECONDS);
    }

    @Override
    public void prepareForCreate(ObjectNode autoscaler) {
        autoscaler.putObject("status");
        if (release.enables(FeatureGate.HPA_GENERATION)) {
            KindStrategySupport.initGeneration(autoscaler);
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode autoscaler, ObjectNode old) {
        super.prepareForUpdate(autoscaler, old);
        if (release.enables(FeatureGate.HPA_GENERATION)) {
            KindStrategySupport.bumpGenerationIfChanged(autoscaler, old);
        }
    }

    @Override
    public void validateCreate(Field autoscaler) {
        HpaValidation.validate(autoscaler, release);
    }

    @Override
    public void validateStatusUpdate(Field autoscaler, Field old) {
        HpaValidation.validateStatus(autoscaler);
    }
}
