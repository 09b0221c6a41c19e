package dev.kaptan.controller.deployment;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.revisions.PodTemplateHash;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the ReplicaSet for a Deployment's current template, and keeps it in sync with the
 * Deployment.
 */
final class NewReplicaSetFactory {
    private NewReplicaSetFactory() {}

    /** Builds the ReplicaSet for the current template with an initial replica count. */
    static ReplicaSet create(DeploymentSnapshot deploymentSnapshot, int size) {
        var deployment = deploymentSnapshot.deployment();
        var spec = deployment.getSpec();
        var collisions =
                deployment.getStatus() == null ? null : deployment.getStatus().getCollisionCount();
        var hash = PodTemplateHash.of(spec.getTemplate(), collisions);
        var template = labelled(spec.getTemplate(), hash);
        var annotations =
                DeploymentAnnotations.withSizes(
                        DeploymentAnnotations.forNewReplicaSet(
                                deployment, Map.of(), deploymentSnapshot.nextRevision()),
                        deploymentSnapshot.desired(),
                        deploymentSnapshot.desired() + deploymentSnapshot.bounds().surge());
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace(deployment.getMetadata().getNamespace())
                .withName(PodTemplateHash.name(deploymentSnapshot.name(), hash))
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(annotations)
                .withOwnerReferences(OwnerReferences.controllerReference(deployment))
                .endMetadata()
                .withNewSpec()
                .withReplicas(size)
                .withMinReadySeconds(spec.getMinReadySeconds())
                .withSelector(
                        new LabelSelectorBuilder(spec.getSelector())
                                .addToMatchLabels(PodTemplateHash.LABEL, hash)
                                .build())
                .withTemplate(template)
                .endSpec()
                .build();
    }

    private static PodTemplateSpec labelled(PodTemplateSpec template, String hash) {
        return new PodTemplateSpecBuilder(template)
                .editOrNewMetadata()
                .addToLabels(PodTemplateHash.LABEL, hash)
                .endMetadata()
                .build();
    }

    /**
     * Returns the newest ReplicaSet with its annotations and minReadySeconds updated from the
     * Deployment, or null if they are current.
     */
    static @Nullable ReplicaSet refresh(DeploymentSnapshot deploymentSnapshot, ReplicaSet newest) {
        var before = DeploymentAnnotations.of(newest);
        var after =
                DeploymentAnnotations.forNewReplicaSet(
                        deploymentSnapshot.deployment(), before, deploymentSnapshot.nextRevision());
        var minReady = deploymentSnapshot.deployment().getSpec().getMinReadySeconds();
        boolean sameWait = orZero(minReady) == orZero(newest.getSpec().getMinReadySeconds());
        if (after.equals(before) && sameWait) {
            return null;
        }
        return new ReplicaSetBuilder(newest)
                .editMetadata()
                .withAnnotations(new HashMap<>(after))
                .endMetadata()
                .editSpec()
                .withMinReadySeconds(minReady)
                .endSpec()
                .build();
    }

    private static int orZero(@Nullable Integer value) {
        return Objects.requireNonNullElse(value, 0);
    }
}
