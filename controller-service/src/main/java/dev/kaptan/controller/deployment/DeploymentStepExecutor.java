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

/** Carries out the steps of one Deployment's plan. */
final class DeploymentStepExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(DeploymentStepExecutor.class);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final DeploymentSnapshot rollout;
    private Deployment deployment;

    DeploymentStepExecutor(KubernetesClient client, EventRecorder events, DeploymentSnapshot rollout) {
        this.client = client;
        this.events = events;
        this.rollout = rollout;
        deployment = rollout.deployment();
    }

    void carryOut(List<DeploymentStep> steps) {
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
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT || !made(set)) {
                reportRefusal(refused);
                throw refused;
            }
            return;
        }
        if (DeploymentSnapshot.size(set) > 0) {
            scaled(set, 0);
        }
    }

    /** Whether the mirror only lags, and the set is there; otherwise its name is another's. */
    private boolean made(ReplicaSet set) {
        var existing = client.resource(set).get();
        if (existing == null) {
            return false;
        }
        boolean ours =
                OwnerReferences.controls(deployment, existing)
                        && PodTemplateHash.same(
                                existing.getSpec().getTemplate(), set.getSpec().getTemplate());
        if (!ours) {
            setStatus(DeploymentPlanner.collided(rollout));
            LOG.debug("{}: hash collision", set.getMetadata().getName());
        }
        return ours;
    }

    private void reportRefusal(KubernetesClientException refused) {
        if (RolloutProgress.deadline(rollout) == null
                || refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
            return;
        }
        var status = DeploymentStatusCalculator.counts(rollout);
        new DeploymentConditions(status, rollout.now())
                .set(
                        RolloutProgress.PROGRESSING,
                        "False",
                        "ReplicaSetCreateError",
                        FailureMessage.of(refused));
        if (DeploymentStatusCalculator.differ(DeploymentStatusCalculator.before(rollout), status)) {
            setStatus(status);
        }
        events.warning(
                deployment,
                "ReplicaSetCreateError",
                "Failed to create new replica set: " + FailureMessage.of(refused));
    }

    private void scale(ReplicaSet set, int from) {
        client.resource(set).update();
        scaled(set, from);
    }

    private void scaled(ReplicaSet set, int from) {
        int to = DeploymentSnapshot.size(set);
        events.normal(
                deployment,
                "ScalingReplicaSet",
                "Scaled %s replica set %s from %d to %d"
                        .formatted(
                                to > from ? "up" : "down", set.getMetadata().getName(), from, to));
    }

    private void setRevision(String revision) {
        deployment =
                client.resource(
                                new DeploymentBuilder(deployment)
                                        .editMetadata()
                                        .addToAnnotations(DeploymentAnnotations.REVISION, revision)
                                        .endMetadata()
                                        .build())
                        .update();
    }

    private void setStatus(DeploymentStatus status) {
        deployment =
                client.resource(new DeploymentBuilder(deployment).withStatus(status).build())
                        .updateStatus();
    }
}
