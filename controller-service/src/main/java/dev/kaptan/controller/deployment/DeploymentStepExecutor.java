package dev.kaptan.controller.deployment;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.revisions.PodTemplateHash;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.util.List;

/** Executes the steps of one Deployment's plan. */
final class DeploymentStepExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(DeploymentStepExecutor.class);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final DeploymentSnapshot deploymentSnapshot;
    private Deployment deployment;

    DeploymentStepExecutor(
            KubernetesClient client, EventRecorder events, DeploymentSnapshot deploymentSnapshot) {
        this.client = client;
        this.events = events;
        this.deploymentSnapshot = deploymentSnapshot;
        deployment = deploymentSnapshot.deployment();
    }

    void execute(List<DeploymentStep> steps) {
        for (var step : steps) {
            switch (step) {
                case DeploymentStep.Create(ReplicaSet set) -> create(set);
                case DeploymentStep.Update(ReplicaSet set) -> client.resource(set).update();
                case DeploymentStep.Scale(ReplicaSet set, int from) -> scale(set, from);
                case DeploymentStep.Delete(ReplicaSet set) -> client.resource(set).delete();
                case DeploymentStep.SetRevision(String revision) -> setRevision(revision);
                case DeploymentStep.SetStatus(DeploymentStatus status) -> setStatus(status);
            }
        }
    }

    private void create(ReplicaSet set) {
        try {
            client.resource(set).create();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT || !alreadyCreated(set)) {
                reportRejection(set, rejected);
                throw rejected;
            }
            return;
        }
        if (DeploymentSnapshot.replicas(set) > 0) {
            recordScaled(set, 0);
        }
    }

    /**
     * Handles an AlreadyExists error. Returns true if the existing ReplicaSet is the one that this
     * Deployment wants; if it is not, increments the collision count.
     */
    private boolean alreadyCreated(ReplicaSet set) {
        var existing = client.resource(set).get();
        if (existing == null) {
            return false;
        }
        boolean ours =
                OwnerReferences.controls(deployment, existing)
                        && PodTemplateHash.equalIgnoringHash(
                                existing.getSpec().getTemplate(), set.getSpec().getTemplate());
        if (!ours) {
            setStatus(DeploymentPlanner.withCollision(deploymentSnapshot));
            LOG.debug("{}: hash collision", set.getMetadata().getName());
        }
        return ours;
    }

    private void reportRejection(ReplicaSet set, KubernetesClientException rejected) {
        if (rejected.getCode() == HttpURLConnection.HTTP_CONFLICT
                || FailureMessage.isNamespaceTerminating(rejected)) {
            return;
        }
        var message =
                "Failed to create new replica set \"%s\": %s"
                        .formatted(set.getMetadata().getName(), FailureMessage.of(rejected));
        events.warning(deployment, "ReplicaSetCreateError", message);
        var before = DeploymentStatusCalculator.currentStatus(deploymentSnapshot);
        var status = before.edit().build();
        new DeploymentConditions(status, deploymentSnapshot.now())
                .set(
                        RolloutProgressReporter.PROGRESSING,
                        "False",
                        "ReplicaSetCreateError",
                        message);
        if (RolloutProgressReporter.deadline(deploymentSnapshot) != null
                && !status.equals(before)) {
            setStatus(status);
        }
    }

    private void scale(ReplicaSet set, int from) {
        client.resource(set).update();
        recordScaled(set, from);
    }

    private void recordScaled(ReplicaSet set, int from) {
        int to = DeploymentSnapshot.replicas(set);
        events.normal(
                deployment,
                "ScalingReplicaSet",
                "Scaled %s replica set %s from %d to %d"
                        .formatted(
                                to > from ? "up" : "down", set.getMetadata().getName(), from, to));
    }

    /** Writes through the status, as upstream does, so that the generation does not change. */
    private void setRevision(String revision) {
        deployment =
                client.resource(
                                new DeploymentBuilder(deployment)
                                        .editMetadata()
                                        .addToAnnotations(DeploymentAnnotations.REVISION, revision)
                                        .endMetadata()
                                        .build())
                        .updateStatus();
    }

    private void setStatus(DeploymentStatus status) {
        deployment =
                client.resource(new DeploymentBuilder(deployment).withStatus(status).build())
                        .updateStatus();
    }
}
