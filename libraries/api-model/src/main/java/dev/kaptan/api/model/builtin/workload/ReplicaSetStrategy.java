package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.node.ObjectNode;

/** The strategy for ReplicaSets, based on upstream's registry/apps/replicaset. */
public final class ReplicaSetStrategy extends WorkloadStrategy {

    @Override
    public void prepareForCreate(ObjectNode object) {
        super.prepareForCreate(object);
        Json.ensureObject(object, "status").put("replicas", 0);
    }

    @Override
    void validateKindFields(ObjectNode object, FieldErrors errors) {
        errors.requireNonNegative(
                "spec.minReadySeconds", Json.at(object, "spec", "minReadySeconds").asLong(0));
    }
}
