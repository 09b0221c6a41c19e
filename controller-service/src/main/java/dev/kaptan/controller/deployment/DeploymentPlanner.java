package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what a Deployment needs next. Pure: reads the snapshot, never the API.
 *
 * <p>A plan holds what may be done on one snapshot; the changes it causes lead to the next one.
 */
final class DeploymentPlanner {
    private final DeploymentSnapshot rollout;

    private DeploymentPlanner(DeploymentSnapshot rollout) {
        this.rollout = rollout;
    }

    /**
     * What to do now.
     *
     * @param steps in order; empty when the Deployment is as it should be
     * @param lookAgain when the passing of time alone changes the plan, or null
     */
    record DeploymentPlan(List<DeploymentStep> steps, @Nullable Duration lookAgain) {
        DeploymentPlan {
            steps = List.copyOf(steps);
        }
    }

    static DeploymentPlan plan(DeploymentSnapshot rollout) {
        return new DeploymentPlanner(rollout).plan();
    }

    private DeploymentPlan plan() {
        if (OwnerReferences.terminating(rollout.deployment())) {
            return finish(new ArrayList<>(), false);
        }
        var steps = new ArrayList<>(revise());
        if (steps.isEmpty()) {
            steps.addAll(size());
        }
        if (steps.isEmpty() && (rollout.paused() || complete())) {
            steps.addAll(ReplicaSetHistoryCleanup.plan(rollout));
        }
        return finish(steps, true);
    }

    /** What the newest revision needs before sizes are looked at. */
    private List<DeploymentStep> revise() {
        var newest = rollout.newest();
        if (newest != null) {
            var refreshed = NewReplicaSets.refresh(rollout, newest);
            return refreshed == null ? List.of() : List.of(new DeploymentStep.Update(refreshed));
        }
        // Recreate makes the new revision itself, when the last old Pod is gone.
        return rollout.paused() || !RolloutBounds.isRolling(rollout.deployment().getSpec())
                ? List.of()
                : List.of(
                        new DeploymentStep.Create(
                                NewReplicaSets.create(rollout, new ReplicaSetScaler(rollout).newestAllowed())));
    }

    private List<DeploymentStep> size() {
        if (rollout.paused() || ProportionalScaling.due(rollout)) {
            return new ProportionalScaling(rollout).plan();
        }
        var newest = rollout.newest();
        return newest != null && RolloutBounds.isRolling(rollout.deployment().getSpec())
                ? new RollingUpdateStrategy(rollout, newest).plan()
                : new RecreateStrategy(rollout).plan();
    }

    private boolean complete() {
        return RolloutProgress.complete(rollout, DeploymentStatusCalculator.counts(rollout));
    }

    /** Adds the revision and the status, which tell of what is, not of what the steps will do. */
    private DeploymentPlan finish(List<DeploymentStep> steps, boolean conditions) {
        var before = DeploymentStatusCalculator.before(rollout);
        var after = DeploymentStatusCalculator.counts(rollout);
        var progress = new RolloutProgress(rollout, before, after);
        if (conditions) {
            RolloutTransitionConditions.add(rollout, after, steps);
            if (!rollout.paused()) {
                progress.describe();
            }
        }
        addRevision(steps);
        if (DeploymentStatusCalculator.differ(before, after)) {
            steps.add(new DeploymentStep.SetStatus(after));
        }
        return new DeploymentPlan(steps, conditions && !rollout.paused() ? progress.untilTimeout() : null);
    }

    private void addRevision(List<DeploymentStep> steps) {
        var revision = revisionAfter(steps);
        if (revision != null
                && !revision.equals(
                        DeploymentAnnotations.of(rollout.deployment()).get(DeploymentAnnotations.REVISION))) {
            steps.add(new DeploymentStep.SetRevision(revision));
        }
    }

    private @Nullable String revisionAfter(List<DeploymentStep> steps) {
        for (var step : steps) {
            if (step instanceof DeploymentStep.Create(ReplicaSet set)) {
                return DeploymentAnnotations.of(set).get(DeploymentAnnotations.REVISION);
            }
        }
        var newest = rollout.newest();
        if (newest == null) {
            return null;
        }
        var refreshed = NewReplicaSets.refresh(rollout, newest);
        return DeploymentAnnotations.of(refreshed == null ? newest : refreshed).get(DeploymentAnnotations.REVISION);
    }

    /** The status that counts a collision of names, so that the next hash differs. */
    static DeploymentStatus collided(DeploymentSnapshot rollout) {
        var status = DeploymentStatusCalculator.counts(rollout);
        status.setCollisionCount(DeploymentConditions.count(status.getCollisionCount()) + 1);
        return status;
    }
}
