package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IntOrPercentValidation;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for Deployments, based on upstream's registry/apps/deployment. */
public final class DeploymentStrategy extends WorkloadStrategy {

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
    void validateKindFields(Field spec) {
        validateStrategy(spec.get("strategy"));
        spec.get("revisionHistoryLimit").requireNonNegative();
        Field deadline = spec.get("progressDeadlineSeconds");
        deadline.requireNonNegative();
        deadline.invalidIf(
                deadline.isSet() && deadline.number() <= spec.get("minReadySeconds").number(),
                "must be greater than minReadySeconds");
    }

    private static void validateStrategy(Field strategy) {
        var types = List.of("Recreate", "RollingUpdate");
        if (!types.contains(strategy.get("type").text())) {
            strategy.notSupported(strategy.value(), types);
        }
        Field rolling = strategy.get("rollingUpdate");
        if (strategy.get("type").is("Recreate")) {
            rolling.forbidIfSet("may not be specified when strategy `type` is 'Recreate'");
        } else if (rolling.isSet()) {
            Field unavailable = rolling.get("maxUnavailable");
            Field surge = rolling.get("maxSurge");
            IntOrPercentValidation.validate(unavailable, true);
            IntOrPercentValidation.validate(surge, false);
            unavailable.invalidIf(
                    IntOrPercentValidation.isZero(unavailable)
                            && IntOrPercentValidation.isZero(surge),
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
