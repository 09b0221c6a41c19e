package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.kind.StoredForm;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Autoscalers of {@code autoscaling/v1}, which are stored as v2. */
public final class HorizontalPodAutoscalerV1Strategy extends StatusStrategy {

    /** As upstream's conversion does, which knows the metrics that stand in the annotation. */
    @Override
    public void applyDefaults(ObjectNode autoscaler) {
        if (autoscaler.get("spec") instanceof ObjectNode spec
                && !spec.has("targetCPUUtilizationPercentage")
                && !V1Form.hasOtherMetrics(autoscaler)) {
            spec.put("targetCPUUtilizationPercentage", CpuMetric.USUAL_PERCENT);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode autoscaler) {
        V1Form.keepStatus(autoscaler, Json.object());
        autoscaler.putObject("status").put("currentReplicas", 0).put("desiredReplicas", 0);
    }

    @Override
    public void prepareForUpdate(ObjectNode autoscaler, ObjectNode old) {
        super.prepareForUpdate(autoscaler, old);
        V1Form.keepStatus(autoscaler, old);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode autoscaler) {
        // The rules of metrics and behavior are about the form that is stored.
        return AutoscalerRules.validate(new V1Form().toStored(autoscaler));
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode autoscaler, ObjectNode old) {
        return validateCreate(autoscaler);
    }

    @Override
    public StoredForm storedForm() {
        return new V1Form();
    }
}
