package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.List;

/**
 * The Recreate strategy: terminates all Pods of old revisions before creating any of the new one.
 */
final class RecreateStrategy {
    private final DeploymentSnapshot deploymentSnapshot;
    private final ReplicaSetScaler setScaler;

    RecreateStrategy(DeploymentSnapshot deploymentSnapshot) {
        this.deploymentSnapshot = deploymentSnapshot;
        setScaler = new ReplicaSetScaler(deploymentSnapshot);
    }

    List<DeploymentStep> plan() {
        var down =
                deploymentSnapshot.older().stream()
                        .filter(set -> DeploymentSnapshot.replicas(set) > 0)
                        .flatMap(set -> setScaler.scale(set, 0).stream())
                        .toList();
        if (!down.isEmpty() || hasOldPodsRunning()) {
            return down;
        }
        var newest = deploymentSnapshot.newest();
        if (newest == null) {
            return List.of(
                    new DeploymentStep.Create(
                            NewReplicaSetFactory.create(
                                    deploymentSnapshot, deploymentSnapshot.desired())));
        }
        return DeploymentSnapshot.replicas(newest) == deploymentSnapshot.desired()
                ? List.of()
                : setScaler.scale(newest, deploymentSnapshot.desired());
    }

    private boolean hasOldPodsRunning() {
        return deploymentSnapshot.older().stream()
                        .anyMatch(set -> DeploymentSnapshot.statusReplicas(set) > 0)
                || deploymentSnapshot.pods().stream().anyMatch(this::isOldAndRunning);
    }

    private boolean isOldAndRunning(Pod pod) {
        ReplicaSet newest = deploymentSnapshot.newest();
        return (newest == null || !OwnerReferences.controls(newest, pod))
                && !PodStatusQueries.isFinished(pod);
    }
}
