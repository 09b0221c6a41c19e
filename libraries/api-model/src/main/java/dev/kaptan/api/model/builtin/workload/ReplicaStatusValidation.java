package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates the replica counts in a status: none may be negative or exceed the total. */
final class ReplicaStatusValidation {

    private ReplicaStatusValidation() {}

    static void validate(JsonNode status, FieldErrors errors) {
        long all = status.path("replicas").asLong(0);
        errors.requireNonNegative("status.replicas", all);
        errors.requireNonNegative(
                "status.observedGeneration", status.path("observedGeneration").asLong(0));
        for (String field :
                List.of(
                        "updatedReplicas",
                        "readyReplicas",
                        "availableReplicas",
                        "fullyLabeledReplicas")) {
            long count = status.path(field).asLong(0);
            errors.requireNonNegative("status." + field, count);
            if (count > all) {
                errors.invalid("status." + field, count, "cannot be greater than status.replicas");
            }
        }
        if (status.path("availableReplicas").asLong(0) > status.path("readyReplicas").asLong(0)) {
            errors.invalid(
                    "status.availableReplicas",
                    status.path("availableReplicas").asLong(0),
                    "cannot be greater than readyReplicas");
        }
    }
}
