package dev.kaptan.agent.api;

import dev.kaptan.agent.csi.StorageApi;
import dev.kaptan.client.event.EventRecorder;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSINodeBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads and updates the storage-related API objects of one node, without caching. */
public final class StorageApiClient implements StorageApi {
    private static final int MAX_ATTEMPTS = 10;

    private final KubernetesClient client;
    private final String nodeName;
    private final EventRecorder events;

    public StorageApiClient(KubernetesClient client, String nodeName, EventRecorder events) {
        this.client = client;
        this.nodeName = nodeName;
        this.events = events;
    }

    @Override
    public @Nullable CSIDriver driver(String name) {
        return client.storage().v1().csiDrivers().withName(name).get();
    }

    @Override
    public @Nullable VolumeAttachment attachment(String name) {
        return client.storage().v1().volumeAttachments().withName(name).get();
    }

    @Override
    public void updateNode(UnaryOperator<Node> change) {
        var changed =
                updateWithRetry(this::node, change, node -> client.nodes().resource(node).update());
    }

    @Override
    public Node updateNodeStatus(UnaryOperator<Node> change) {
        return updateWithRetry(
                this::node, change, node -> client.nodes().resource(node).updateStatus());
    }

    private Node node() {
        var node = client.nodes().withName(nodeName).get();
        if (node == null) {
            throw new IllegalStateException("node " + nodeName + " is not registered");
        }
        return node;
    }

    @Override
    public void updateCsiNode(UnaryOperator<CSINode> change) {
        var owner = owner();
        var changed =
                updateWithRetry(
                        this::csiNode,
                        node -> change.apply(ownedBy(owner, node)),
                        node ->
                                node.getMetadata().getResourceVersion() == null
                                        ? client.resource(node).create()
                                        : client.resource(node).update());
    }

    private OwnerReference owner() {
        return new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Node")
                .withName(nodeName)
                .withUid(node().getMetadata().getUid())
                .build();
    }

    private static CSINode ownedBy(OwnerReference owner, CSINode node) {
        return new CSINodeBuilder(node)
                .editMetadata()
                .withOwnerReferences(List.of(owner))
                .endMetadata()
                .build();
    }

    private CSINode csiNode() {
        var present = client.storage().v1().csiNodes().withName(nodeName).get();
        return present != null
                ? present
                : new CSINodeBuilder()
                        .withNewMetadata()
                        .withName(nodeName)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build();
    }

    @Override
    public void updateClaimStatus(
            PersistentVolumeClaim claim, UnaryOperator<PersistentVolumeClaim> change) {
        var meta = claim.getMetadata();
        var resource =
                client.persistentVolumeClaims()
                        .inNamespace(meta.getNamespace())
                        .withName(meta.getName());
        var changed =
                updateWithRetry(
                        resource::require,
                        shown ->
                                shown.getMetadata().getUid().equals(meta.getUid())
                                        ? change.apply(shown)
                                        : shown,
                        fresh -> client.resource(fresh).updateStatus());
    }

    private static <T> T updateWithRetry(
            Supplier<T> read, UnaryOperator<T> change, UnaryOperator<T> write) {
        for (int tried = 1; true; tried++) {
            var old = read.get();
            var fresh = change.apply(old);
            if (fresh.equals(old)) {
                return old;
            }
            try {
                return write.apply(fresh);
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || tried == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void recordEvent(
            PersistentVolumeClaim claim, boolean warning, String reason, String message) {
        if (warning) {
            events.warning(claim, reason, message);
        } else {
            events.normal(claim, reason, message);
        }
    }
}
