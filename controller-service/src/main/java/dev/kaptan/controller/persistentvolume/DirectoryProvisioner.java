package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.NodeDirectoryClient.DataSource;
import dev.kaptan.controller.directory.NodeDirectoryRef;
import dev.kaptan.controller.directory.VolumeNodeResolver;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Provisions and deletes the volumes of {@link DirectoryStorageClass}. Records the same Events as
 * upstream's external-provisioner.
 */
final class DirectoryProvisioner {
    private static final Duration COPY_POLL_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final NodeDirectoryClient directories;
    private final DataSourceResolver sources;
    private final Store<Node> nodes;
    private final VolumeNodeResolver names;
    private final EventRecorder events;

    DirectoryProvisioner(
            KubernetesClient client,
            NodeDirectoryClient directories,
            DataSourceResolver sources,
            Store<Node> nodes,
            EventRecorder events) {
        this.client = client;
        this.directories = directories;
        this.sources = sources;
        this.nodes = nodes;
        this.names = new VolumeNodeResolver(nodes);
        this.events = events;
    }

    /** Returns the name of the node on which the step runs, or an empty string. */
    String nodeOf(VolumeSyncStep step) {
        var node =
                switch (step) {
                    case VolumeSyncStep.Provision provision -> provision.node();
                    case VolumeSyncStep.AbandonCopy abandoned -> abandoned.node();
                    case VolumeSyncStep.DeleteVolume(PersistentVolume volume) -> names.of(volume);
                    default -> null;
                };
        return node == null ? "" : node;
    }

    /** Returns whether the Node that the scheduler selected has been deleted. */
    boolean isSelectedNodeGone(VolumeSyncStep.Provision step) {
        return step.node() != null && nodes.get(null, step.node()) == null;
    }

    /**
     * Creates the claim's directory and PersistentVolume, unless they exist. Reads the volume from
     * the API server, because the informer cache may be stale.
     *
     * @return the delay before calling this method again; null once the volume exists, or if it
     *     never can
     * @throws RuntimeException on failure, with the reason in the claim's Events
     */
    @Nullable Duration provision(VolumeSyncStep.Provision step) throws InterruptedException {
        var claim = step.claim();
        var name = "pvc-" + claim.getMetadata().getUid();
        if (client.persistentVolumes().withName(name).get() != null) {
            return null;
        }
        var unsupported = unsupportedField(claim);
        if (unsupported != null) {
            reportFailure(step, unsupported);
            return null;
        }
        try {
            var source = DataSourceResolver.hasDataSource(claim) ? sources.find(step) : null;
            var node = node(step, source);
            boolean begins =
                    source == null
                            || !DirectoryStorageClass.isBeingPopulated(claim)
                            || !node.getMetadata().getName().equals(step.node());
            if (begins) {
                events.normal(
                        claim,
                        "Provisioning",
                        "External provisioner is provisioning volume for claim \"%s/%s\""
                                .formatted(
                                        claim.getMetadata().getNamespace(),
                                        claim.getMetadata().getName()));
            }
            if (source != null && begins) {
                sources.pinToNode(node, claim);
                return COPY_POLL_INTERVAL;
            }
            var handle = new NodeDirectoryRef(node.getMetadata().getName(), name);
            var path =
                    source == null
                            ? directories.create(handle)
                            : directories.populate(handle, source);
            if (path == null) {
                return COPY_POLL_INTERVAL;
            }
            create(volume(step, name, node, path));
        } catch (RuntimeException failure) {
            if (DynamicClient.isConflict(failure)) {
                throw failure; // the informer cache was stale
            }
            reportFailure(step, FailureMessage.of(failure));
            if (failure instanceof DataSourceResolver.NotReadyException) {
                return DataSourceResolver.RETRY_DELAY;
            }
            throw failure;
        }
        events.normal(claim, "ProvisioningSucceeded", "Successfully provisioned volume " + name);
        return null;
    }

    /**
     * Returns the data source's node, or the scheduler's selected node if there is no data source.
     */
    private Node node(VolumeSyncStep.Provision step, @Nullable DataSource source) {
        if (source == null) {
            return node(step);
        }
        var name = source.directory().node();
        var node = nodes.get(null, name);
        if (node == null) {
            throw new IllegalStateException(
                    "node %s, which stored %s, no longer exists"
                            .formatted(name, source.directory().name()));
        }
        return node;
    }

    private Node node(VolumeSyncStep.Provision step) {
        @Nullable Node node = step.node() == null ? null : nodes.get(null, step.node());
        if (node == null) {
            throw new IllegalStateException(
                    "no node was selected; set the class's volumeBindingMode to"
                            + " WaitForFirstConsumer");
        }
        return node;
    }

    /** Returns why no attempt can succeed, or null. These fields are immutable. */
    private static @Nullable String unsupportedField(PersistentVolumeClaim claim) {
        var spec = claim.getSpec();
        if ("Block".equals(spec.getVolumeMode())) {
            return DirectoryStorageClass.PROVISIONER
                    + " does not support block volume provisioning";
        }
        return spec.getSelector() == null ? null : "claim Selector is not supported";
    }

    private void reportFailure(VolumeSyncStep.Provision step, String reason) {
        events.warning(
                step.claim(),
                "ProvisioningFailed",
                "failed to provision volume with StorageClass \"%s\": %s"
                        .formatted(step.storageClass().getMetadata().getName(), reason));
    }

    private void create(PersistentVolume volume) {
        try {
            var created = client.resource(volume).create();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw rejected;
            }
        }
    }

    private static PersistentVolume volume(
            VolumeSyncStep.Provision step, String name, Node node, String path) {
        var claim = step.claim();
        var policy = step.storageClass().getReclaimPolicy();
        var volume =
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToAnnotations(
                                StorageAnnotations.PROVISIONED_BY,
                                DirectoryStorageClass.PROVISIONER)
                        .endMetadata()
                        .withNewSpec()
                        .withCapacity(
                                Map.of(
                                        "storage",
                                        claim.getSpec()
                                                .getResources()
                                                .getRequests()
                                                .get("storage")))
                        .withAccessModes(claim.getSpec().getAccessModes())
                        .withPersistentVolumeReclaimPolicy(policy == null ? "Delete" : policy)
                        .withStorageClassName(step.storageClass().getMetadata().getName())
                        .withClaimRef(ObjectReferences.toVersion(claim))
                        .withNewLocal(null, path)
                        .withNewNodeAffinity()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addNewMatchExpression()
                        .withKey(VolumeNodeResolver.HOSTNAME)
                        .withOperator("In")
                        .withValues(VolumeNodeResolver.hostname(node))
                        .endMatchExpression()
                        .endNodeSelectorTerm()
                        .endRequired()
                        .endNodeAffinity()
                        .endSpec()
                        .build();
        if (!"Retain".equals(policy)) {
            volume.getMetadata().getFinalizers().add(DirectoryStorageClass.PROVISIONER_FINALIZER);
        }
        return volume;
    }

    /** Deletes the data copied for a claim, unless a volume references it. */
    void abandon(VolumeSyncStep.AbandonCopy step) throws InterruptedException {
        var name = "pvc-" + step.claim().getMetadata().getUid();
        if (step.node() != null
                && client.persistentVolumes().withName(name).get() == null
                && client.nodes().withName(step.node()).get() != null) {
            try {
                directories.remove(new NodeDirectoryRef(step.node(), name));
            } catch (RuntimeException failure) {
                events.warning(step.claim(), "VolumeFailedDelete", FailureMessage.of(failure));
                throw failure;
            }
        }
    }

    /**
     * Deletes a volume's directory, unless its Node is gone, and then the PersistentVolume.
     *
     * @return the volume if a finalizer still blocks its deletion, otherwise null
     * @throws RuntimeException if the directory could not be deleted
     */
    @Nullable PersistentVolume delete(PersistentVolume volume) throws InterruptedException {
        var name = volume.getMetadata().getName();
        var current = client.persistentVolumes().withName(name).get();
        if (current == null || !hasSameReclaimState(current, volume)) {
            return null; // the informer cache was stale; its update will enqueue the volume again
        }
        var node = names.of(volume);
        if (node != null && client.nodes().withName(node).get() != null) {
            directories.remove(new NodeDirectoryRef(node, name));
        }
        var deleted = client.persistentVolumes().withName(name).delete();
        return client.persistentVolumes().withName(name).get();
    }

    /**
     * Compares reclaim policy and claimRef, which a user may have just changed to keep the data.
     */
    private static boolean hasSameReclaimState(PersistentVolume one, PersistentVolume other) {
        return Objects.equals(
                        one.getSpec().getPersistentVolumeReclaimPolicy(),
                        other.getSpec().getPersistentVolumeReclaimPolicy())
                && Objects.equals(one.getSpec().getClaimRef(), other.getSpec().getClaimRef());
    }
}
