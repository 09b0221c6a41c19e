package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

/** The strategy for HorizontalPodAutoscalers in {@code autoscaling/v1}, which are stored as v2. */
public final class HorizontalPodAutoscalerV1Strategy extends StatusStrategy {

    private final KubernetesRelease release;

    public HorizontalPodAutoscalerV1Strategy(KubernetesRelease release) {
        this.release = release;
    }

    /**
     * Defaults the CPU target unless the metrics annotation lists other metrics, as upstream does.
     */
    @Override
    public void applyDefaults(ObjectNode autoscaler) {
        if (autoscaler.get("spec") instanceof ObjectNode spec
                && !spec.has("targetCPUUtilizationPercentage")
                && !HpaV1Conversion.hasOtherMetrics(autoscaler)) {
            spec.put("targetCPUUtilizationPercentage", CpuUtilizationMetric.DEFAULT_PERCENT);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode autoscaler) {
        HpaV1Conversion.keepStatus(autoscaler, Json.object());
        autoscaler.putObject("status").put("currentReplicas", 0).put("desiredReplicas", 0);
        if (release.enables(FeatureGate.HPA_GENERATION)) {
            KindStrategySupport.initGeneration(autoscaler);
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode autoscaler, ObjectNode old) {
        super.prepareForUpdate(autoscaler, old);
        HpaV1Conversion.keepStatus(autoscaler, old);
        if (release.enables(FeatureGate.HPA_GENERATION)) {
            // Compare as v2, because v1 keeps parts of the spec in annotations.
            ObjectNode stored = storageConversion().toStored(autoscaler);
            KindStrategySupport.bumpGenerationIfChanged(stored, storageConversion().toStored(old));
            KindStrategySupport.restoreMetadataField(autoscaler, stored, "generation");
        }
    }

    @Override
    public void validateCreate(Field autoscaler) {
        // Validate as v2, which has fields for the metrics and behavior.
        HpaValidation.validate(
                autoscaler.with(new HpaV1Conversion().toStored(autoscaler.object())), release);
    }

    @Override
    public StorageConversion storageConversion() {
        return new HpaV1Conversion();
    }

    @Override
    public void validateStatusUpdate(Field autoscaler, Field old) {
        HpaValidation.validateStatus(autoscaler);
    }
}
