package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Computes a Deployment's status from the statuses of its ReplicaSets. */
final class DeploymentStatusCalculator {
    private DeploymentStatusCalculator() {}

    /**
     * Returns a status with updated counts and {@code Available} condition; other conditions are
     * unchanged.
     */
    static DeploymentStatus counts(DeploymentSnapshot deploymentSnapshot) {
        var before = currentStatus(deploymentSnapshot);
        var status = new DeploymentStatus();
        int available = DeploymentSnapshot.available(deploymentSnapshot.all());
        int total =
                deploymentSnapshot.all().stream()
                        .mapToInt(DeploymentSnapshot::statusReplicas)
                        .sum();
        status.setObservedGeneration(deploymentSnapshot.deployment().getMetadata().getGeneration());
        status.setReplicas(total);
        status.setUpdatedReplicas(
                deploymentSnapshot.newest() == null
                        ? 0
                        : DeploymentSnapshot.statusReplicas(deploymentSnapshot.newest()));
        status.setReadyReplicas(sum(deploymentSnapshot.all(), ReplicaSetStatus::getReadyReplicas));
        status.setAvailableReplicas(available);
        status.setUnavailableReplicas(
                Math.max(0, DeploymentSnapshot.replicas(deploymentSnapshot.all()) - available));
        status.setTerminatingReplicas(
                sum(deploymentSnapshot.all(), ReplicaSetStatus::getTerminatingReplicas));
        status.setCollisionCount(before.getCollisionCount());
        status.setConditions(new ArrayList<>(before.getConditions()));
        availability(deploymentSnapshot, status, available);
        return status;
    }

    static DeploymentStatus currentStatus(DeploymentSnapshot deploymentSnapshot) {
        var status = deploymentSnapshot.deployment().getStatus();
        return status == null ? new DeploymentStatus() : status;
    }

    private static void availability(
            DeploymentSnapshot deploymentSnapshot, DeploymentStatus status, int available) {
        var conditions = new DeploymentConditions(status, deploymentSnapshot.now());
        if (available >= deploymentSnapshot.desired() - deploymentSnapshot.bounds().unavailable()) {
            conditions.set(
                    "Available",
                    "True",
                    "MinimumReplicasAvailable",
                    "Deployment has minimum availability.");
        } else {
            conditions.set(
                    "Available",
                    "False",
                    "MinimumReplicasUnavailable",
                    "Deployment does not have minimum availability.");
        }
    }

    private static int sum(
            List<ReplicaSet> sets, Function<ReplicaSetStatus, @Nullable Integer> count) {
        return sets.stream()
                .map(ReplicaSet::getStatus)
                .filter(status -> status != null)
                .mapToInt(status -> DeploymentConditions.count(count.apply(status)))
                .sum();
    }

    /** Returns whether the statuses differ, treating absent counts as zero. */
    static boolean differ(DeploymentStatus before, DeploymentStatus after) {
        return !normalized(before).equals(normalized(after));
    }

    private static List<Object> normalized(DeploymentStatus status) {
        return List.of(
                status.getObservedGeneration() == null ? 0L : status.getObservedGeneration(),
                DeploymentConditions.count(status.getReplicas()),
                DeploymentConditions.count(status.getUpdatedReplicas()),
                DeploymentConditions.count(status.getReadyReplicas()),
                DeploymentConditions.count(status.getAvailableReplicas()),
                DeploymentConditions.count(status.getUnavailableReplicas()),
                DeploymentConditions.count(status.getTerminatingReplicas()),
                DeploymentConditions.count(status.getCollisionCount()),
                status.getConditions());
    }
}
