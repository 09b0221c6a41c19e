package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Creates the steps that scale a ReplicaSet to a desired replica count. */
final class ReplicaSetScaler {
    private final DeploymentSnapshot deploymentSnapshot;

    ReplicaSetScaler(DeploymentSnapshot deploymentSnapshot) {
        this.deploymentSnapshot = deploymentSnapshot;
    }

    /**
     * Returns the step that scales the ReplicaSet and annotates it with the Deployment's replica
     * counts; empty if nothing changes.
     */
    List<DeploymentStep> scale(ReplicaSet set, int size) {
        int desired = deploymentSnapshot.desired();
        int max = desired + deploymentSnapshot.bounds().surge();
        var annotations =
                DeploymentAnnotations.withSizes(DeploymentAnnotations.of(set), desired, max);
        boolean resize = DeploymentSnapshot.replicas(set) != size;
        if (!resize && annotations.equals(DeploymentAnnotations.of(set))) {
            return List.of();
        }
        var changed =
                new ReplicaSetBuilder(set)
                        .editMetadata()
                        .withAnnotations(new HashMap<>(annotations))
                        .endMetadata()
                        .editSpec()
                        .withReplicas(size)
                        .endSpec()
                        .build();
        return List.of(
                resize
                        ? new DeploymentStep.Scale(changed, DeploymentSnapshot.replicas(set))
                        : new DeploymentStep.Update(changed));
    }

    /** Returns the highest replica count that the newest ReplicaSet may currently have. */
    int maxNewReplicas() {
        int current =
                Optional.ofNullable(deploymentSnapshot.newest())
                        .map(DeploymentSnapshot::replicas)
                        .orElse(0);
        int desired = deploymentSnapshot.desired();
        if (!RolloutBounds.isRolling(deploymentSnapshot.deployment().getSpec())) {
            return desired;
        }
        int capacity =
                desired
                        + deploymentSnapshot.bounds().surge()
                        - DeploymentSnapshot.replicas(deploymentSnapshot.all());
        return capacity <= 0 ? current : current + Math.min(capacity, desired - current);
    }
}
