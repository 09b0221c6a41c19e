package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for Deployments, based on upstream's registry/apps/deployment. */
public final class DeploymentStrategy extends WorkloadStrategy {

    private static final String STRATEGY = "spec.strategy";

    @Override
    void applyKindDefaults(ObjectNode spec) {
        ObjectNode strategy = Json.ensureObject(spec, "strategy");
        if (strategy.path("type").asString("").equals("RollingUpdate")) {
            ObjectNode rolling = Json.ensureObject(strategy, "rollingUpdate");
            for (String field : new String[] {"maxUnavailable", "maxSurge"}) {
                if (!rolling.has(field)) {
                    rolling.put(field, "25%");
                }
            }
        }
    }

    @Override
    void validateKindFields(ObjectNode deployment, FieldErrors errors) {
        JsonNode spec = deployment.path("spec");
        validateStrategy(spec.path("strategy"), errors);
        errors.requireNonNegative(
                "spec.revisionHistoryLimit", spec.path("revisionHistoryLimit").asLong(0));
        if (spec.has("progressDeadlineSeconds")) {
            long deadline = spec.path("progressDeadlineSeconds").asLong(0);
            errors.requireNonNegative("spec.progressDeadlineSeconds", deadline);
            if (deadline <= spec.path("minReadySeconds").asLong(0)) {
                errors.invalid(
                        "spec.progressDeadlineSeconds",
                        deadline,
                        "must be greater than minReadySeconds");
            }
        }
    }

    private static void validateStrategy(JsonNode strategy, FieldErrors errors) {
        new Field(strategy.path("type"), STRATEGY, errors)
                .requireOneOf("Recreate", "RollingUpdate");
        JsonNode rolling = strategy.path("rollingUpdate");
        if (strategy.path("type").asString("").equals("Recreate")) {
            if (rolling.isObject()) {
                errors.forbidden(
                        STRATEGY + ".rollingUpdate",
                        "may not be specified when strategy `type` is 'Recreate'");
            }
            return;
        }
        if (!rolling.isObject()) {
            return;
        }
        IntOrPercent unavailable = IntOrPercent.of(rolling.path("maxUnavailable"));
        IntOrPercent surge = IntOrPercent.of(rolling.path("maxSurge"));
        unavailable.validate(STRATEGY + ".rollingUpdate.maxUnavailable", true, errors);
        surge.validate(STRATEGY + ".rollingUpdate.maxSurge", false, errors);
        if (unavailable.isZero() && surge.isZero()) {
            errors.invalidValue(
                    STRATEGY + ".rollingUpdate.maxUnavailable",
                    unavailable.format(),
                    "may not be 0 when `maxSurge` is 0");
        }
    }

    /** Annotations count as part of the spec, because they are copied to the ReplicaSets. */
    @Override
    public void prepareForUpdate(ObjectNode deployment, ObjectNode old) {
        super.prepareForUpdate(deployment, old);
        KindStrategySupport.bumpGenerationOnChangeOf("annotations", deployment, old);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode deployment, ObjectNode old) {
        super.prepareForStatusUpdate(deployment, old);
        KindStrategySupport.restoreMetadataField(deployment, old, "labels");
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.equals("status") ? List.of("spec", "metadata.labels") : List.of();
    }
}
