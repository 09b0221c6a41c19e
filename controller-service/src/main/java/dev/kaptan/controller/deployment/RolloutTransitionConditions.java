package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.List;

/** The {@code Progressing} condition at the turns of a rollout: begun, paused, resumed. */
final class RolloutTransitionConditions {
    private RolloutTransitionConditions() {}

    static void add(DeploymentSnapshot rollout, DeploymentStatus status, List<DeploymentStep> steps) {
        if (RolloutProgress.deadline(rollout) == null) {
            return;
        }
        var conditions = new DeploymentConditions(status, rollout.now());
        pauses(rollout, conditions);
        for (var step : steps) {
            if (step instanceof DeploymentStep.Create(ReplicaSet set)) {
                conditions.set(
                        RolloutProgress.PROGRESSING,
                        "True",
                        "NewReplicaSetCreated",
                        "Created new replica set \"" + set.getMetadata().getName() + "\"");
            }
        }
        found(rollout, conditions);
    }

    private static void pauses(DeploymentSnapshot rollout, DeploymentConditions conditions) {
        var current = conditions.find(RolloutProgress.PROGRESSING);
        if (current != null && RolloutProgress.TIMED_OUT.equals(current.getReason())) {
            return;
        }
        boolean noted = current != null && RolloutProgress.PAUSED.equals(current.getReason());
        if (rollout.paused() && !noted) {
            conditions.set(
                    RolloutProgress.PROGRESSING, "Unknown", RolloutProgress.PAUSED, "Deployment is paused");
        } else if (!rollout.paused() && noted) {
            conditions.set(
                    RolloutProgress.PROGRESSING, "Unknown", "DeploymentResumed", "Deployment is resumed");
        }
    }

    private static void found(DeploymentSnapshot rollout, DeploymentConditions conditions) {
        var newest = rollout.newest();
        if (newest != null && conditions.find(RolloutProgress.PROGRESSING) == null) {
            conditions.set(
                    RolloutProgress.PROGRESSING,
                    "True",
                    "FoundNewReplicaSet",
                    "Found new replica set \"" + newest.getMetadata().getName() + "\"");
        }
    }
}
