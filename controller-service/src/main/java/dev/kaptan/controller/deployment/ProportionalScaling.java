package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Scales a Deployment without advancing its rollout. ReplicaSets keep their proportions, so that a
 * partial or paused rollout stays at the same stage.
 */
final class ProportionalScaling {
    private final DeploymentSnapshot deploymentSnapshot;
    private final ReplicaSetScaler setScaler;

    ProportionalScaling(DeploymentSnapshot deploymentSnapshot) {
        this.deploymentSnapshot = deploymentSnapshot;
        setScaler = new ReplicaSetScaler(deploymentSnapshot);
    }

    /** Returns whether the replica count has changed since the ReplicaSets were last scaled. */
    static boolean isScalingEvent(DeploymentSnapshot deploymentSnapshot) {
        return active(deploymentSnapshot.all()).stream()
                .map(set ->
                        DeploymentAnnotations.number(set, DeploymentAnnotations.DESIRED_REPLICAS))
                .anyMatch(noted -> noted != null && noted != deploymentSnapshot.desired());
    }

    List<DeploymentStep> plan() {
        var only = activeOrLatest();
        if (only != null) {
            return setScaler.scale(only, deploymentSnapshot.desired());
        }
        if (isSaturated()) {
            return active(deploymentSnapshot.older()).stream()
                    .flatMap(set -> setScaler.scale(set, 0).stream())
                    .toList();
        }
        return RolloutBounds.isRolling(deploymentSnapshot.deployment().getSpec())
                ? proportional()
                : List.of();
    }

    private @Nullable ReplicaSet activeOrLatest() {
        var active = active(deploymentSnapshot.all());
        return switch (active.size()) {
            case 0 ->
                    deploymentSnapshot.newest() != null || deploymentSnapshot.older().isEmpty()
                            ? deploymentSnapshot.newest()
                            : deploymentSnapshot.older().getLast();
            case 1 -> active.getFirst();
            default -> null;
        };
    }

    private boolean isSaturated() {
        var newest = deploymentSnapshot.newest();
        if (newest == null) {
            return false;
        }
        var noted = DeploymentAnnotations.number(newest, DeploymentAnnotations.DESIRED_REPLICAS);
        return noted != null
                && noted == deploymentSnapshot.desired()
                && DeploymentSnapshot.replicas(newest) == deploymentSnapshot.desired()
                && DeploymentSnapshot.available(newest) == deploymentSnapshot.desired();
    }

    private List<DeploymentStep> proportional() {
        var active = active(deploymentSnapshot.all());
        int max =
                deploymentSnapshot.desired() > 0
                        ? deploymentSnapshot.desired() + deploymentSnapshot.bounds().surge()
                        : 0;
        int toAdd = max - DeploymentSnapshot.replicas(active);
        var sorted = active.stream().sorted(largestFirst(toAdd)).toList();
        var desired = new ArrayList<Integer>();
        int added = 0;
        for (var set : sorted) {
            int share = proportion(set, toAdd, added);
            desired.add(DeploymentSnapshot.replicas(set) + share);
            added += share;
        }
        var steps = new ArrayList<DeploymentStep>();
        for (int i = 0; i < sorted.size(); i++) {
            int leftover = i == 0 ? toAdd - added : 0;
            steps.addAll(setScaler.scale(sorted.get(i), Math.max(0, desired.get(i) + leftover)));
        }
        return steps;
    }

    /**
     * Orders ReplicaSets largest first. Among equals, the newer one grows first and the older one
     * shrinks first.
     */
    private static Comparator<ReplicaSet> largestFirst(int toAdd) {
        var byAge =
                Comparator.<ReplicaSet, String>comparing(
                        set -> String.valueOf(set.getMetadata().getCreationTimestamp()));
        return Comparator.<ReplicaSet>comparingInt(DeploymentSnapshot::replicas)
                .reversed()
                .thenComparing(toAdd > 0 ? byAge.reversed() : byAge)
                .thenComparing(set -> set.getMetadata().getName());
    }

    private int proportion(ReplicaSet set, int toAdd, int added) {
        if (DeploymentSnapshot.replicas(set) == 0 || toAdd == added) {
            return 0;
        }
        int fraction = fraction(set);
        int allowed = toAdd - added;
        return toAdd > 0 ? Math.min(fraction, allowed) : Math.max(fraction, allowed);
    }

    private int fraction(ReplicaSet set) {
        int size = DeploymentSnapshot.replicas(set);
        if (deploymentSnapshot.desired() == 0) {
            return -size;
        }
        int before = maxBefore(set);
        int max = deploymentSnapshot.desired() + deploymentSnapshot.bounds().surge();
        return before == 0 ? 0 : (int) Math.round((double) size * max / before) - size;
    }

    private int maxBefore(ReplicaSet set) {
        var noted = DeploymentAnnotations.number(set, DeploymentAnnotations.MAX_REPLICAS);
        if (noted != null && noted > 0) {
            return noted;
        }
        var status = deploymentSnapshot.deployment().getStatus();
        return status == null || status.getReplicas() == null ? 0 : status.getReplicas();
    }

    private static List<ReplicaSet> active(List<ReplicaSet> sets) {
        return sets.stream().filter(set -> DeploymentSnapshot.replicas(set) > 0).toList();
    }
}
