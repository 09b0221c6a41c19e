package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates HorizontalPodAutoscalers of any version as upstream does. */
final class HpaValidation {

    private HpaValidation() {}

    static List<Cause> validate(ObjectNode autoscaler, KubernetesRelease release) {
        var errors = new FieldErrors();
        JsonNode spec = autoscaler.path("spec");
        long minReplicas = spec.path("minReplicas").asLong(1);
        long maxReplicas = spec.path("maxReplicas").asLong(0);
        int lowest = release.enables(FeatureGate.HPA_SCALE_TO_ZERO) ? 0 : 1;
        if (minReplicas < lowest) {
            errors.invalid(
                    "spec.minReplicas", minReplicas, "must be greater than or equal to " + lowest);
        }
        if (maxReplicas < 1) {
            errors.invalid("spec.maxReplicas", maxReplicas, "must be greater than 0");
        }
        if (maxReplicas < minReplicas) {
            errors.invalid(
                    "spec.maxReplicas",
                    maxReplicas,
                    "must be greater than or equal to `minReplicas`");
        }
        ObjectReferenceValidation.validateKindAndName(
                spec.path("scaleTargetRef"), "spec.scaleTargetRef", errors);
        validateApiVersion(spec.path("scaleTargetRef"), errors);
        HpaMetricValidation.validate(spec, errors);
        if (minReplicas == 0
                && spec.path("metrics")
                        .valueStream()
                        .noneMatch(metric -> metric.has("object") || metric.has("external"))) {
            errors.forbidden(
                    "spec.metrics",
                    "must specify at least one Object or External metric to support scaling to zero"
                            + " replicas");
        }
        HpaBehaviorValidation.validate(spec.path("behavior"), errors);
        return errors.causes();
    }

    /**
     * Requires an API group in {@code scaleTargetRef.apiVersion}, except for ReplicationController.
     */
    private static void validateApiVersion(JsonNode target, FieldErrors errors) {
        String path = "spec.scaleTargetRef.apiVersion";
        String version = target.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        if (slash != version.lastIndexOf('/')) {
            errors.invalid(path, version, "unexpected GroupVersion string: " + version);
        } else if (slash <= 0
                && !target.path("kind").asString("").equals("ReplicationController")) {
            errors.invalid(path, version, "apiVersion must specify API group");
        }
    }

    static List<Cause> validateStatus(ObjectNode autoscaler) {
        Field status = Field.of(autoscaler).get("status");
        status.get("currentReplicas").requireNonNegative();
        status.get("desiredReplicas").requireNonNegative();
        return status.causes();
    }
}
