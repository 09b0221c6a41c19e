package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Computes the status of a Deployment out of those of its ReplicaSets. */
final class DeploymentStatusCalculator {
    private DeploymentStatusCalculator() {}

    /** A status with counts and {@code Available}; the other conditions as they were. */
    static DeploymentStatus counts(DeploymentSnapshot rollout) {
        var before = before(rollout);
        var status = new DeploymentStatus();
        int available = DeploymentSnapshot.available(rollout.all());
        int total = rollout.all().stream().mapToInt(DeploymentSnapshot::observed).sum();
        status.setObservedGeneration(rollout.deployment().getMetadata().getGeneration());
        status.setReplicas(total);
        status.setUpdatedReplicas(
                rollout.newest() == null ? 0 : DeploymentSnapshot.observed(rollout.newest()));
        status.setReadyReplicas(sum(rollout.all(), ReplicaSetStatus::getReadyReplicas));
        status.setAvailableReplicas(available);
        status.setUnavailableReplicas(Math.max(0, DeploymentSnapshot.size(rollout.all()) - available));
        status.setTerminatingReplicas(sum(rollout.all(), ReplicaSetStatus::getTerminatingReplicas));
        status.setCollisionCount(before.getCollisionCount());
        status.setConditions(new ArrayList<>(before.getConditions()));
        availability(rollout, status, available);
        return status;
    }

    static DeploymentStatus before(DeploymentSnapshot rollout) {
        var status = rollout.deployment().getStatus();
        return status == null ? new DeploymentStatus() : status;
    }

    private static void availability(DeploymentSnapshot rollout, DeploymentStatus status, int available) {
        var conditions = new DeploymentConditions(status, rollout.now());
        if (available >= rollout.desired() - rollout.bounds().unavailable()) {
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

    /** Whether writing the second over the first would change anything. */
    static boolean differ(DeploymentStatus before, DeploymentStatus after) {
        return !normalized(before).equals(normalized(after));
    }

    /** Zero and absent are the same on the wire. */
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
