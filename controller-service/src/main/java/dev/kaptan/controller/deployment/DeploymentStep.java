package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

/** One write of a rollout. */
sealed interface DeploymentStep {
    /** Makes the ReplicaSet of a new revision. */
    record Create(ReplicaSet set) implements DeploymentStep {}

    /** Replaces annotations or {@code minReadySeconds} of a ReplicaSet. */
    record Update(ReplicaSet set) implements DeploymentStep {}

    /**
     * Changes the size of a ReplicaSet.
     *
     * @param set with the new size
     * @param from the size before
     */
    record Scale(ReplicaSet set, int from) implements DeploymentStep {}

    /** Deletes a ReplicaSet that history no longer needs. */
    record Delete(ReplicaSet set) implements DeploymentStep {}

    /** Writes the revision annotation of the Deployment. */
    record SetRevision(String revision) implements DeploymentStep {}

    /** Writes the status of the Deployment. */
    record SetStatus(DeploymentStatus status) implements DeploymentStep {}
}
