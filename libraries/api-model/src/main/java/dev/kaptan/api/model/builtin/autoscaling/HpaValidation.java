package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

/** Validates HorizontalPodAutoscalers of any version as upstream does. */
final class HpaValidation {

    private HpaValidation() {}

    static void validate(Field autoscaler, KubernetesRelease release) {
        Field spec = autoscaler.get("spec");
        Field min = spec.get("minReplicas").or(1);
        Field max = spec.get("maxReplicas").or(0);
        int lowest = release.enables(FeatureGate.HPA_SCALE_TO_ZERO) ? 0 : 1;
        min.invalidIf(min.number() < lowest, "must be greater than or equal to " + lowest);
        max.requiredIf(max.number() == 0, "must be set and greater than 0");
        max.invalidIf(max.number() < 0, "must be greater than or equal to 1");
        max.invalidIf(
                max.number() < min.number(), "must be greater than or equal to `minReplicas`");
        ObjectReferenceValidation.validateKindAndName(spec.get("scaleTargetRef"));
        validateApiVersion(spec.get("scaleTargetRef"));
        Field metrics = spec.get("metrics");
        metrics.items().forEach(HpaMetricValidation::validate);
        metrics.forbiddenIf(
                min.number() == 0
                        && metrics.items().stream()
                                .noneMatch(
                                        metric -> metric.has("object") || metric.has("external")),
                "must specify at least one Object or External metric to support scaling to zero"
                        + " replicas");
        HpaBehaviorValidation.validate(spec.get("behavior"));
    }

    /**
     * Requires an API group in {@code scaleTargetRef.apiVersion}, except for ReplicationController.
     */
    private static void validateApiVersion(Field target) {
        Field version = target.get("apiVersion").or("");
        int slash = version.text().indexOf('/');
        if (slash != version.text().lastIndexOf('/')) {
            version.invalid("unexpected GroupVersion string: " + version.text());
        } else if (slash <= 0 && !target.get("kind").is("ReplicationController")) {
            version.invalid("apiVersion must specify API group");
        }
    }

    static void validateStatus(Field autoscaler) {
        autoscaler.get("status", "currentReplicas").requireNonNegative();
        autoscaler.get("status", "desiredReplicas").requireNonNegative();
        autoscaler
                .get("status", "conditions")
                .items()
                .forEach(condition -> condition.get("observedGeneration").requireNonNegative());
    }
}
