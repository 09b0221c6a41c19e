package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

/**
 * Validates the counts in a workload's status: none may be negative, and none may exceed the count
 * that includes it.
 */
final class ReplicaStatusValidation {
    private static final List<String> PARTS =
            List.of(
                    "updatedReplicas",
                    "readyReplicas",
                    "availableReplicas",
                    "fullyLabeledReplicas",
                    "currentReplicas");

    private ReplicaStatusValidation() {}

    /**
     * @param ready how an error names {@code readyReplicas}
     */
    static void validate(Field status, Field old, String ready) {
        status.keys().stream()
                .map(status::get)
                .filter(field -> field.value().isNumber())
                .forEach(Field::requireNonNegative);
        PARTS.stream()
                .map(status::get)
                .filter(Field::isSet)
                .forEach(count ->
                        count.invalidIf(
                                count.number() > status.get("replicas").number(),
                                "cannot be greater than status.replicas"));
        Field available = status.get("availableReplicas").or(0);
        available.invalidIf(
                available.number() > status.get("readyReplicas").number(),
                "cannot be greater than " + ready);
        Field collisions = status.get("collisionCount");
        Field before = old.get("collisionCount");
        collisions
                .or(0)
                .invalidIf(
                        before.isSet()
                                && (!collisions.isSet() || collisions.number() < before.number()),
                        "cannot be decremented");
    }
}
