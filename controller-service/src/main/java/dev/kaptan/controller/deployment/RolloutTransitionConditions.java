package dev.kaptan.controller.deployment;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.List;

/** Sets the {@code Progressing} condition when a rollout starts, is paused or is resumed. */
final class RolloutTransitionConditions {
    private RolloutTransitionConditions() {}

    static void add(
            DeploymentSnapshot deploymentSnapshot,
            DeploymentStatus status,
            List<DeploymentStep> steps) {
        if (RolloutProgressReporter.deadline(deploymentSnapshot) == null) {
            return;
        }
        var conditions = new DeploymentConditions(status, deploymentSnapshot.now());
        checkPaused(deploymentSnapshot, conditions);
        for (var step : steps) {
            if (step instanceof DeploymentStep.Create(ReplicaSet set)) {
                conditions.set(
                        RolloutProgressReporter.PROGRESSING,
                        "True",
                        "NewReplicaSetCreated",
                        "Created new replica set \"" + set.getMetadata().getName() + "\"");
            }
        }
        checkFoundReplicaSet(deploymentSnapshot, conditions);
    }

    private static void checkPaused(
            DeploymentSnapshot deploymentSnapshot, DeploymentConditions conditions) {
        var current = conditions.find(RolloutProgressReporter.PROGRESSING);
        if (current != null && RolloutProgressReporter.TIMED_OUT.equals(current.getReason())) {
            return;
        }
        boolean noted =
                current != null && RolloutProgressReporter.PAUSED.equals(current.getReason());
        if (deploymentSnapshot.paused() && !noted) {
            conditions.set(
                    RolloutProgressReporter.PROGRESSING,
                    "Unknown",
                    RolloutProgressReporter.PAUSED,
                    "Deployment is paused");
        } else if (!deploymentSnapshot.paused() && noted) {
            conditions.set(
                    RolloutProgressReporter.PROGRESSING,
                    "Unknown",
                    "DeploymentResumed",
                    "Deployment is resumed");
        }
    }

    private static void checkFoundReplicaSet(
            DeploymentSnapshot deploymentSnapshot, DeploymentConditions conditions) {
        var newest = deploymentSnapshot.newest();
        if (newest != null && conditions.find(RolloutProgressReporter.PROGRESSING) == null) {
            conditions.set(
                    RolloutProgressReporter.PROGRESSING,
                    "True",
                    "FoundNewReplicaSet",
                    "Found new replica set \"" + newest.getMetadata().getName() + "\"");
        }
    }
}
