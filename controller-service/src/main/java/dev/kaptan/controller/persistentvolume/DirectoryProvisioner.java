package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.controller.directory.DirectoryHandle;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.NodeDirectoryClient.DataSource;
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
 * Makes and deletes the volumes of {@link DirectoryStorageClass}, with upstream's Events.
 */
final class DirectoryProvisioner {
    private static final Duration COPYING = Duration.ofSeconds(1);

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

    /** The node that a step waits for; "" for none. */
    String nodeOf(VolumeBindingStep step) {
        var node =
                switch (step) {
                    case VolumeBindingStep.Provision provision -> provision.node();
                    case VolumeBindingStep.AbandonCopy abandoned -> abandoned.node();
                    case VolumeBindingStep.DeleteVolume(PersistentVolume volume) -> names.of(volume);
                    default -> null;
                };
        return node == null ? "" : node;
    }

    /** Whether the Node that the scheduler chose has gone since. */
    boolean lostNode(VolumeBindingStep.Provision step) {
        return step.node() != null && nodes.get(null, step.node()) == null;
    }

    /**
     * Makes directory and volume, both named by the claim. What is there already is used again; of
     * a volume the server knows, since the mirror may not show yet what the last step made.
     *
     * @return when to go on; null once the volume is there
     * @throws RuntimeException if it failed; the claim's Events say why
     */
    @Nullable Duration provision(VolumeBindingStep.Provision step) throws InterruptedException {
        var claim = step.claim();
        var name = "pvc-" + claim.getMetadata().getUid();
        if (client.persistentVolumes().withName(name).get() != null) {
            return null;
        }
        try {
            refuseWhatCannotBe(claim);
            var source = DataSourceResolver.isNamedBy(claim) ? sources.find(step) : null;
            var node = node(step, source);
            boolean begins =
                    source == null
                            || !DirectoryStorageClass.isBeingFilled(claim)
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
                sources.keepTo(node, claim);
                return COPYING;
            }
            var handle = new DirectoryHandle(node.getMetadata().getName(), name);
            var path = source == null ? directories.make(handle) : directories.fill(handle, source);
            if (path == null) {
                return COPYING;
            }
            create(volume(step, name, node, path));
        } catch (RuntimeException failure) {
            if (DynamicClient.isConflict(failure)) {
                throw failure; // the mirror lagged
            }
            events.warning(
                    claim,
                    "ProvisioningFailed",
                    "failed to provision volume with StorageClass \"%s\": %s"
                            .formatted(
                                    step.storageClass().getMetadata().getName(),
                                    FailureMessage.of(failure)));
            if (failure instanceof DataSourceResolver.NotReadyException) {
                return DataSourceResolver.WAIT;
            }
            throw failure;
        }
        events.normal(claim, "ProvisioningSucceeded", "Successfully provisioned volume " + name);
        return null;
    }

    /** The scheduler's choice, unless the content of the volume lies on another one. */
    private Node node(VolumeBindingStep.Provision step, @Nullable DataSource source) {
        if (source == null) {
            return node(step);
        }
        var name = source.directory().node();
        var node = nodes.get(null, name);
        if (node == null) {
            throw new IllegalStateException(
                    "node %s is gone, and %s with it".formatted(name, source.directory().name()));
        }
        return node;
    }

    private Node node(VolumeBindingStep.Provision step) {
        @Nullable Node node = step.node() == null ? null : nodes.get(null, step.node());
        if (node == null) {
            throw new IllegalStateException(
                    "no node was chosen; set volumeBindingMode of the class to"
                            + " WaitForFirstConsumer");
        }
        return node;
    }

    private static void refuseWhatCannotBe(PersistentVolumeClaim claim) {
        var spec = claim.getSpec();
        if ("Block".equals(spec.getVolumeMode())) {
            throw new IllegalStateException(
                    DirectoryStorageClass.PROVISIONER + " does not support block volume provisioning");
        }
        if (spec.getSelector() != null) {
            throw new IllegalStateException("claim Selector is not supported");
        }
    }

    private void create(PersistentVolume volume) {
        try {
            var made = client.resource(volume).create();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
        }
    }

    private static PersistentVolume volume(
            VolumeBindingStep.Provision step, String name, Node node, String path) {
        var claim = step.claim();
        var policy = step.storageClass().getReclaimPolicy();
        var volume =
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToAnnotations(
                                StorageAnnotations.PROVISIONED_BY, DirectoryStorageClass.PROVISIONER)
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
            volume.getMetadata().getFinalizers().add(DirectoryStorageClass.GUARD);
        }
        return volume;
    }

    /** Removes what was copied for a claim, unless a volume has it. */
    void abandon(VolumeBindingStep.AbandonCopy step) throws InterruptedException {
        var name = "pvc-" + step.claim().getMetadata().getUid();
        if (step.node() != null
                && client.persistentVolumes().withName(name).get() == null
                && client.nodes().withName(step.node()).get() != null) {
            try {
                directories.remove(new DirectoryHandle(step.node(), name));
            } catch (RuntimeException failure) {
                events.warning(step.claim(), "VolumeFailedDelete", FailureMessage.of(failure));
                throw failure;
            }
        }
    }

    /**
     * Deletes the data, then the volume. What lay on a Node that is gone went with it. Returns the
     * volume if a finalizer still keeps it.
     *
     * @throws RuntimeException if the data is still there
     */
    @Nullable PersistentVolume delete(PersistentVolume volume) throws InterruptedException {
        var name = volume.getMetadata().getName();
        var current = client.persistentVolumes().withName(name).get();
        if (current == null || !isReclaimedAlike(current, volume)) {
            return null; // the mirror lagged, and will wake the volume again
        }
        var node = names.of(volume);
        if (node != null && client.nodes().withName(node).get() != null) {
            directories.remove(new DirectoryHandle(node, name));
        }
        var deleted = client.persistentVolumes().withName(name).delete();
        return client.persistentVolumes().withName(name).get();
    }

    /** A user may have saved the data just now: by the policy Retain, or for another claim. */
    private static boolean isReclaimedAlike(PersistentVolume one, PersistentVolume other) {
        return Objects.equals(
                        one.getSpec().getPersistentVolumeReclaimPolicy(),
                        other.getSpec().getPersistentVolumeReclaimPolicy())
                && Objects.equals(one.getSpec().getClaimRef(), other.getSpec().getClaimRef());
    }
}
