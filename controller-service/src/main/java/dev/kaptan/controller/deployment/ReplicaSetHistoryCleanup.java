package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.Comparator;
import java.util.List;

/** Drops the oldest empty revisions beyond {@code revisionHistoryLimit}. */
final class ReplicaSetHistoryCleanup {
    private ReplicaSetHistoryCleanup() {}

    static List<DeploymentStep> plan(DeploymentSnapshot rollout) {
        Integer limit = rollout.deployment().getSpec().getRevisionHistoryLimit();
        if (limit == null || limit == Integer.MAX_VALUE) {
            return List.of();
        }
        var kept = rollout.older().stream().filter(set -> !OwnerReferences.terminating(set)).toList();
        return kept.stream()
                .sorted(Comparator.comparingLong(DeploymentAnnotations::revision))
                .limit(Math.max(0, kept.size() - limit))
                .filter(ReplicaSetHistoryCleanup::isEmpty)
                .<DeploymentStep>map(DeploymentStep.Delete::new)
                .toList();
    }

    private static boolean isEmpty(ReplicaSet set) {
        return DeploymentSnapshot.size(set) == 0 && DeploymentSnapshot.observed(set) == 0 && DeploymentSnapshot.isObserved(set);
    }
}
