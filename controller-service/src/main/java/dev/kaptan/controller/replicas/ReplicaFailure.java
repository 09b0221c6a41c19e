package dev.kaptan.controller.replicas;

import dev.kaptan.client.meta.Condition;
import dev.kaptan.client.meta.FailureMessage;

import org.jspecify.annotations.Nullable;

/**
 * A scaling step in which at least one Pod creation or deletion failed.
 *
 * @param reason {@code FailedCreate} or {@code FailedDelete}
 */
record ReplicaFailure(String reason, RuntimeException cause) {

    static @Nullable ReplicaFailure of(String reason, @Nullable RuntimeException cause) {
        return cause == null ? null : new ReplicaFailure(reason, cause);
    }

    Condition condition(String now) {
        return new Condition(ReplicaStatus.FAILURE, "True", reason, FailureMessage.of(cause), now);
    }
}
