package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

/** One API write in a Deployment's plan. */
sealed interface DeploymentStep {
    /** Creates the ReplicaSet of a new revision. */
    record Create(ReplicaSet set) implements DeploymentStep {}

    /** Updates the annotations or {@code minReadySeconds} of a ReplicaSet. */
    record Update(ReplicaSet set) implements DeploymentStep {}

    /**
     * Scales a ReplicaSet.
     *
     * @param set the ReplicaSet with its new replica count
     * @param from the previous replica count
     */
    record Scale(ReplicaSet set, int from) implements DeploymentStep {}

    /** Deletes a ReplicaSet beyond the history limit. */
    record Delete(ReplicaSet set) implements DeploymentStep {}

    /** Writes the revision annotation of the Deployment. */
    record SetRevision(String revision) implements DeploymentStep {}

    /** Writes the status of the Deployment. */
    record SetStatus(DeploymentStatus status) implements DeploymentStep {}
}
