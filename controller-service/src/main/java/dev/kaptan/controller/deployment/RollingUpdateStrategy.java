package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The RollingUpdate strategy: replaces old Pods with new ones within maxSurge and maxUnavailable.
 * Each sync scales either the new ReplicaSet up or the old ones down.
 */
final class RollingUpdateStrategy {
    private final DeploymentSnapshot deploymentSnapshot;
    private final ReplicaSet newest;
    private final ReplicaSetScaler setScaler;

    RollingUpdateStrategy(DeploymentSnapshot deploymentSnapshot, ReplicaSet newest) {
        this.deploymentSnapshot = deploymentSnapshot;
        this.newest = newest;
        setScaler = new ReplicaSetScaler(deploymentSnapshot);
    }

    List<DeploymentStep> plan() {
        var up = scaleNewest();
        return up.isEmpty() ? scaleOlder() : up;
    }

    private List<DeploymentStep> scaleNewest() {
        int size = DeploymentSnapshot.replicas(newest);
        if (size == deploymentSnapshot.desired()) {
            return List.of();
        }
        int desired =
                size > deploymentSnapshot.desired()
                        ? deploymentSnapshot.desired()
                        : setScaler.maxNewReplicas();
        return desired == size ? List.of() : setScaler.scale(newest, desired);
    }

    /**
     * Scales down the old ReplicaSets. Waits until every ReplicaSet's status is up to date, because
     * a stale available count could remove too many Pods.
     */
    private List<DeploymentStep> scaleOlder() {
        if (!deploymentSnapshot.all().stream().allMatch(DeploymentSnapshot::isObserved)) {
            return List.of();
        }
        int minAvailable = deploymentSnapshot.desired() - deploymentSnapshot.bounds().unavailable();
        int newestUnavailable =
                DeploymentSnapshot.replicas(newest) - DeploymentSnapshot.available(newest);
        int removable =
                DeploymentSnapshot.replicas(deploymentSnapshot.all())
                        - minAvailable
                        - newestUnavailable;
        if (removable <= 0) {
            return List.of();
        }
        var desired = new HashMap<String, Integer>();
        scaleDownUnhealthy(desired, removable);
        scaleDownAvailable(desired, minAvailable);
        return steps(desired);
    }

    /** Removes unhealthy Pods first, because that does not reduce availability. */
    private void scaleDownUnhealthy(Map<String, Integer> desired, int removable) {
        int left = removable;
        for (var set : deploymentSnapshot.older()) {
            int unhealthy =
                    Math.max(
                            0,
                            DeploymentSnapshot.replicas(set) - DeploymentSnapshot.available(set));
            int dropped = Math.min(unhealthy, left);
            desired.put(name(set), DeploymentSnapshot.replicas(set) - dropped);
            left -= dropped;
        }
    }

    private void scaleDownAvailable(Map<String, Integer> desired, int minAvailable) {
        int left = DeploymentSnapshot.available(deploymentSnapshot.all()) - minAvailable;
        for (var set : deploymentSnapshot.older()) {
            int dropped = Math.clamp(left, 0, desired.getOrDefault(name(set), 0));
            desired.merge(name(set), -dropped, Integer::sum);
            left -= dropped;
        }
    }

    private List<DeploymentStep> steps(Map<String, Integer> desired) {
        var steps = new ArrayList<DeploymentStep>();
        for (var set : deploymentSnapshot.older()) {
            int size = desired.getOrDefault(name(set), DeploymentSnapshot.replicas(set));
            if (size != DeploymentSnapshot.replicas(set)) {
                steps.addAll(setScaler.scale(set, size));
            }
        }
        return steps;
    }

    private static String name(ReplicaSet set) {
        return set.getMetadata().getName();
    }
}
