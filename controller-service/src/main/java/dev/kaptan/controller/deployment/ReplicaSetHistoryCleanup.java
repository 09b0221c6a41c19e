package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.Comparator;
import java.util.List;

/** Deletes the oldest empty ReplicaSets beyond {@code revisionHistoryLimit}. */
final class ReplicaSetHistoryCleanup {
    private ReplicaSetHistoryCleanup() {}

    static List<DeploymentStep> plan(DeploymentSnapshot deploymentSnapshot) {
        Integer limit = deploymentSnapshot.deployment().getSpec().getRevisionHistoryLimit();
        if (limit == null || limit == Integer.MAX_VALUE) {
            return List.of();
        }
        var kept =
                deploymentSnapshot.older().stream()
                        .filter(set -> !OwnerReferences.isTerminating(set))
                        .toList();
        return kept.stream()
                .sorted(Comparator.comparingLong(DeploymentAnnotations::revision))
                .limit(Math.max(0, kept.size() - limit))
                .filter(ReplicaSetHistoryCleanup::isEmpty)
                .<DeploymentStep>map(DeploymentStep.Delete::new)
                .toList();
    }

    private static boolean isEmpty(ReplicaSet set) {
        return DeploymentSnapshot.replicas(set) == 0
                && DeploymentSnapshot.statusReplicas(set) == 0
                && DeploymentSnapshot.isObserved(set);
    }
}
