package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetCondition;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/**
 * Reports the progress of a rollout in the {@code Progressing} and {@code ReplicaFailure}
 * conditions.
 */
final class RolloutProgressReporter {
    static final String PROGRESSING = "Progressing";
    static final String REPLICA_FAILURE = "ReplicaFailure";
    static final String COMPLETE = "NewReplicaSetAvailable";
    static final String TIMED_OUT = "ProgressDeadlineExceeded";
    static final String PAUSED = "DeploymentPaused";
    private static final String PROGRESSED = "has successfully progressed.";

    private final DeploymentSnapshot deploymentSnapshot;
    private final DeploymentStatus before;
    private final DeploymentStatus after;
    private final DeploymentConditions conditions;

    RolloutProgressReporter(
            DeploymentSnapshot deploymentSnapshot,
            DeploymentStatus before,
            DeploymentStatus after) {
        this.deploymentSnapshot = deploymentSnapshot;
        this.before = before;
        this.after = after;
        conditions = new DeploymentConditions(after, deploymentSnapshot.now());
    }

    /** Sets the conditions of a rollout that is in progress or complete. */
    void updateConditions() {
        if (deadline() == null) {
            conditions.remove(PROGRESSING);
        } else if (!isAlreadyComplete()) {
            updateProgressing(conditions.find(PROGRESSING));
        }
        updateReplicaFailure();
    }

    private boolean isAlreadyComplete() {
        var current = conditions.find(PROGRESSING);
        return after.getReplicas().equals(after.getUpdatedReplicas())
                && current != null
                && COMPLETE.equals(current.getReason())
                && !isOfEarlierRollout(current);
    }

    /**
     * Returns whether the condition reports the completion of another ReplicaSet. The status write
     * that follows the creation of a ReplicaSet may be lost to a conflict.
     */
    private boolean isOfEarlierRollout(@Nullable DeploymentCondition current) {
        return current != null
                && COMPLETE.equals(current.getReason())
                && deploymentSnapshot.newest() != null
                && String.valueOf(current.getMessage()).startsWith("ReplicaSet ")
                && !message(PROGRESSED).equals(current.getMessage());
    }

    private void updateProgressing(@Nullable DeploymentCondition current) {
        if (isComplete(deploymentSnapshot, after)) {
            conditions.renew(PROGRESSING, "True", COMPLETE, message(PROGRESSED));
        } else if (hasProgressed() || isOfEarlierRollout(current)) {
            conditions.renew(PROGRESSING, "True", "ReplicaSetUpdated", message("is progressing."));
        } else if (hasTimedOut(current)) {
            conditions.set(PROGRESSING, "False", TIMED_OUT, message("has timed out progressing."));
        }
    }

    private String message(String what) {
        var newest = deploymentSnapshot.newest();
        return newest == null
                ? "Deployment \"" + deploymentSnapshot.name() + "\" " + what
                : "ReplicaSet \"" + newest.getMetadata().getName() + "\" " + what;
    }

    /**
     * Returns whether all Pods are updated and available, and the current generation has been
     * observed.
     */
    static boolean isComplete(DeploymentSnapshot deploymentSnapshot, DeploymentStatus status) {
        Long generation = deploymentSnapshot.deployment().getMetadata().getGeneration();
        return DeploymentConditions.count(status.getUpdatedReplicas())
                        == deploymentSnapshot.desired()
                && DeploymentConditions.count(status.getReplicas()) == deploymentSnapshot.desired()
                && DeploymentConditions.count(status.getAvailableReplicas())
                        == deploymentSnapshot.desired()
                && status.getObservedGeneration() != null
                && status.getObservedGeneration() >= (generation == null ? 0 : generation);
    }

    private boolean hasProgressed() {
        int oldBefore = count(before.getReplicas()) - count(before.getUpdatedReplicas());
        int oldAfter = count(after.getReplicas()) - count(after.getUpdatedReplicas());
        return count(after.getUpdatedReplicas()) > count(before.getUpdatedReplicas())
                || oldAfter < oldBefore
                || count(after.getReadyReplicas()) > count(before.getReadyReplicas())
                || count(after.getAvailableReplicas()) > count(before.getAvailableReplicas());
    }

    private static int count(@Nullable Integer number) {
        return DeploymentConditions.count(number);
    }

    private boolean hasTimedOut(@Nullable DeploymentCondition current) {
        if (current == null || COMPLETE.equals(current.getReason())) {
            return false;
        }
        if (TIMED_OUT.equals(current.getReason())) {
            return true;
        }
        var at = deadlineAt(current);
        return at != null && at.isBefore(deploymentSnapshot.now());
    }

    private @Nullable Instant deadlineAt(DeploymentCondition current) {
        var since = ApiTimestamps.parse(current.getLastUpdateTime());
        var deadline = deadline();
        return since == null || deadline == null ? null : since.plus(deadline);
    }

    /** Returns the time until the progress deadline is exceeded, or null. */
    @Nullable Duration untilTimeout() {
        var current = conditions.find(PROGRESSING);
        if (current == null
                || isComplete(deploymentSnapshot, after)
                || TIMED_OUT.equals(current.getReason())
                || COMPLETE.equals(current.getReason())
                || PAUSED.equals(current.getReason())) {
            return null;
        }
        var at = deadlineAt(current);
        // Add a second, because timestamps have a resolution of one second.
        return at == null ? null : Duration.between(deploymentSnapshot.now(), at).plusSeconds(1);
    }

    private @Nullable Duration deadline() {
        return deadline(deploymentSnapshot);
    }

    static @Nullable Duration deadline(DeploymentSnapshot deploymentSnapshot) {
        var seconds = deploymentSnapshot.deployment().getSpec().getProgressDeadlineSeconds();
        return seconds == null || seconds == Integer.MAX_VALUE ? null : Duration.ofSeconds(seconds);
    }

    private void updateReplicaFailure() {
        var failure = failure();
        if (failure == null) {
            conditions.remove(REPLICA_FAILURE);
        } else {
            conditions.set(
                    REPLICA_FAILURE,
                    failure.getStatus(),
                    failure.getReason(),
                    failure.getMessage());
        }
    }

    /**
     * Returns the ReplicaFailure condition, preferring that of the newest ReplicaSet; null if there
     * is none.
     */
    private @Nullable ReplicaSetCondition failure() {
        for (var set : deploymentSnapshot.all().reversed()) {
            if (set.getStatus() == null) {
                continue;
            }
            for (var condition : set.getStatus().getConditions()) {
                if (condition.getType().equals(REPLICA_FAILURE)) {
                    return condition;
                }
            }
        }
        return null;
    }
}
