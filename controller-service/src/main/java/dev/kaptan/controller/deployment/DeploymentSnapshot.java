package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.revisions.PodTemplateHash;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A snapshot of a Deployment and the objects that it owns, from the informer cache.
 *
 * @param newest the ReplicaSet of the current template, or null
 * @param older all other ReplicaSets, oldest first
 * @param pods the Pods of all ReplicaSets
 */
record DeploymentSnapshot(
        Deployment deployment,
        @Nullable ReplicaSet newest,
        List<ReplicaSet> older,
        List<Pod> pods,
        Instant now) {
    private static final Comparator<ReplicaSet> BY_AGE =
            Comparator.<ReplicaSet, Instant>comparing(DeploymentSnapshot::created)
                    .thenComparing(set -> set.getMetadata().getName());

    DeploymentSnapshot {
        older = List.copyOf(older);
        pods = List.copyOf(pods);
    }

    /**
     * Builds a snapshot. If several ReplicaSets match the Deployment's template, the oldest of them
     * becomes the current one ({@code newest}).
     */
    static DeploymentSnapshot of(
            Deployment deployment, List<ReplicaSet> owned, List<Pod> pods, Instant now) {
        var sorted = owned.stream().sorted(BY_AGE).toList();
        var newest =
                sorted.stream()
                        .filter(set ->
                                PodTemplateHash.equalIgnoringHash(
                                        set.getSpec().getTemplate(),
                                        deployment.getSpec().getTemplate()))
                        .findFirst()
                        .orElse(null);
        var older = sorted.stream().filter(set -> set != newest).toList();
        return new DeploymentSnapshot(deployment, newest, older, pods, now);
    }

    private static Instant created(ReplicaSet set) {
        var created = ApiTimestamps.parse(set.getMetadata().getCreationTimestamp());
        return created == null ? Instant.MAX : created;
    }

    String name() {
        return deployment.getMetadata().getName();
    }

    int desired() {
        return RolloutBounds.replicas(deployment.getSpec());
    }

    RolloutBounds bounds() {
        return RolloutBounds.of(deployment.getSpec());
    }

    boolean paused() {
        return Boolean.TRUE.equals(deployment.getSpec().getPaused());
    }

    List<ReplicaSet> all() {
        var all = new ArrayList<>(older);
        if (newest != null) {
            all.add(newest);
        }
        return all;
    }

    /** Returns the revision that the newest ReplicaSet has or will get. */
    long nextRevision() {
        return older.stream().mapToLong(DeploymentAnnotations::revision).max().orElse(0) + 1;
    }

    static int replicas(ReplicaSet set) {
        return set.getSpec().getReplicas() == null ? 1 : set.getSpec().getReplicas();
    }

    static int replicas(List<ReplicaSet> sets) {
        return sets.stream().mapToInt(DeploymentSnapshot::replicas).sum();
    }

    static int available(ReplicaSet set) {
        var status = set.getStatus();
        return status == null || status.getAvailableReplicas() == null
                ? 0
                : status.getAvailableReplicas();
    }

    static int available(List<ReplicaSet> sets) {
        return sets.stream().mapToInt(DeploymentSnapshot::available).sum();
    }

    static int statusReplicas(ReplicaSet set) {
        var status = set.getStatus();
        return status == null || status.getReplicas() == null ? 0 : status.getReplicas();
    }

    /** Returns whether the ReplicaSet's status reflects its current generation. */
    static boolean isObserved(ReplicaSet set) {
        Long generation = set.getMetadata().getGeneration();
        Long observed = set.getStatus() == null ? null : set.getStatus().getObservedGeneration();
        return generation == null || (observed != null && observed >= generation);
    }
}
