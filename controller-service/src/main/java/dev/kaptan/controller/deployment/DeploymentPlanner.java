package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides the next steps for a Deployment. Reads only a snapshot, never the API.
 *
 * <p>A plan advances the rollout by one step. Its writes trigger the next sync.
 */
final class DeploymentPlanner {
    private final DeploymentSnapshot deploymentSnapshot;

    private DeploymentPlanner(DeploymentSnapshot deploymentSnapshot) {
        this.deploymentSnapshot = deploymentSnapshot;
    }

    /**
     * The actions for one sync.
     *
     * @param steps the steps in order; empty if the Deployment is in its desired state
     * @param requeueAfter the time until the progress deadline, or null
     */
    record DeploymentPlan(List<DeploymentStep> steps, @Nullable Duration requeueAfter) {
        DeploymentPlan {
            steps = List.copyOf(steps);
        }
    }

    static DeploymentPlan plan(DeploymentSnapshot deploymentSnapshot) {
        return new DeploymentPlanner(deploymentSnapshot).plan();
    }

    private DeploymentPlan plan() {
        if (OwnerReferences.isTerminating(deploymentSnapshot.deployment())) {
            return finish(new ArrayList<>(), false);
        }
        var steps = new ArrayList<>(syncRevision());
        if (steps.isEmpty()) {
            steps.addAll(scale());
        }
        if (steps.isEmpty() && (deploymentSnapshot.paused() || isComplete())) {
            steps.addAll(ReplicaSetHistoryCleanup.plan(deploymentSnapshot));
        }
        return finish(steps, true);
    }

    /** Creates or updates the newest ReplicaSet before any scaling. */
    private List<DeploymentStep> syncRevision() {
        var newest = deploymentSnapshot.newest();
        if (newest != null) {
            var refreshed = NewReplicaSetFactory.refresh(deploymentSnapshot, newest);
            return refreshed == null ? List.of() : List.of(new DeploymentStep.Update(refreshed));
        }
        // Create the new ReplicaSet only for an unpaused rolling update. The Recreate strategy
        // creates it later, once all old Pods are gone.
        return deploymentSnapshot.paused()
                        || !RolloutBounds.isRolling(deploymentSnapshot.deployment().getSpec())
                ? List.of()
                : List.of(
                        new DeploymentStep.Create(
                                NewReplicaSetFactory.create(
                                        deploymentSnapshot,
                                        new ReplicaSetScaler(deploymentSnapshot)
                                                .maxNewReplicas())));
    }

    private List<DeploymentStep> scale() {
        if (deploymentSnapshot.paused() || ProportionalScaling.isScalingEvent(deploymentSnapshot)) {
            return new ProportionalScaling(deploymentSnapshot).plan();
        }
        var newest = deploymentSnapshot.newest();
        return newest != null && RolloutBounds.isRolling(deploymentSnapshot.deployment().getSpec())
                ? new RollingUpdateStrategy(deploymentSnapshot, newest).plan()
                : new RecreateStrategy(deploymentSnapshot).plan();
    }

    private boolean isComplete() {
        return RolloutProgressReporter.isComplete(
                deploymentSnapshot, DeploymentStatusCalculator.counts(deploymentSnapshot));
    }

    /**
     * Adds the revision and status updates to the plan. The status counts do not yet reflect the
     * planned steps.
     */
    private DeploymentPlan finish(List<DeploymentStep> steps, boolean conditions) {
        var before = DeploymentStatusCalculator.currentStatus(deploymentSnapshot);
        var after = DeploymentStatusCalculator.counts(deploymentSnapshot);
        var progress = new RolloutProgressReporter(deploymentSnapshot, before, after);
        if (conditions) {
            RolloutTransitionConditions.add(deploymentSnapshot, after, steps);
            // The counts say nothing about a ReplicaSet that is yet to be created.
            if (!deploymentSnapshot.paused()
                    && steps.stream().noneMatch(DeploymentStep.Create.class::isInstance)) {
                progress.updateConditions();
            }
        }
        addRevision(steps);
        if (DeploymentStatusCalculator.differ(before, after)) {
            steps.add(new DeploymentStep.SetStatus(after));
        }
        return new DeploymentPlan(
                steps, conditions && !deploymentSnapshot.paused() ? progress.untilTimeout() : null);
    }

    private void addRevision(List<DeploymentStep> steps) {
        var replicaSets = revisionAfter(steps);
        if (replicaSets != null
                && !replicaSets.equals(
                        DeploymentAnnotations.of(deploymentSnapshot.deployment())
                                .get(DeploymentAnnotations.REVISION))) {
            steps.add(new DeploymentStep.SetRevision(replicaSets));
        }
    }

    private @Nullable String revisionAfter(List<DeploymentStep> steps) {
        for (var step : steps) {
            if (step instanceof DeploymentStep.Create(ReplicaSet set)) {
                return DeploymentAnnotations.of(set).get(DeploymentAnnotations.REVISION);
            }
        }
        var newest = deploymentSnapshot.newest();
        if (newest == null) {
            return null;
        }
        var refreshed = NewReplicaSetFactory.refresh(deploymentSnapshot, newest);
        return DeploymentAnnotations.of(refreshed == null ? newest : refreshed)
                .get(DeploymentAnnotations.REVISION);
    }

    /**
     * Returns the status with the collision count incremented, so that the next template hash
     * differs.
     */
    static DeploymentStatus withCollision(DeploymentSnapshot deploymentSnapshot) {
        var status = DeploymentStatusCalculator.counts(deploymentSnapshot);
        status.setCollisionCount(DeploymentConditions.count(status.getCollisionCount()) + 1);
        return status;
    }
}
