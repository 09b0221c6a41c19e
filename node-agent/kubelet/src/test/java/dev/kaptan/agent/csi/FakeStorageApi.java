package dev.kaptan.agent.csi;

import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSINodeBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** An in-memory {@link StorageApi}; the test acts as the controllers. */
final class FakeStorageApi implements StorageApi {
    static final String NODE = "n1";

    final Map<String, CSIDriver> drivers = new ConcurrentHashMap<>();
    final Map<String, VolumeAttachment> attachments = new ConcurrentHashMap<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    volatile PersistentVolumeClaim claim;

    private Node node =
            new NodeBuilder()
                    .withNewMetadata()
                    .withName(NODE)
                    .withUid("uid-n1")
                    .endMetadata()
                    .withNewStatus()
                    .endStatus()
                    .build();
    private CSINode csiNode =
            new CSINodeBuilder()
                    .withNewMetadata()
                    .withName(NODE)
                    .endMetadata()
                    .withNewSpec()
                    .endSpec()
                    .build();

    synchronized Node node() {
        return node;
    }

    synchronized CSINode csiNode() {
        return csiNode;
    }

    /** Attaches a volume as the controllers and external-attacher would. */
    void attach(String driver, String handle) {
        var name = CsiVolumeNames.attachment(driver, handle, NODE);
        attachments.put(
                name,
                new VolumeAttachmentBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewStatus()
                        .withAttached(true)
                        .addToAttachmentMetadata("device", "/dev/x")
                        .endStatus()
                        .build());
        var done =
                updateNodeStatus(old ->
                        new NodeBuilder(old)
                                .editStatus()
                                .addNewVolumesAttached("", CsiVolumeNames.inStatus(driver, handle))
                                .endStatus()
                                .build());
    }

    @Override
    public CSIDriver driver(String name) {
        return drivers.get(name);
    }

    @Override
    public VolumeAttachment attachment(String name) {
        return attachments.get(name);
    }

    @Override
    public synchronized void updateNode(UnaryOperator<Node> change) {
        node = change.apply(node);
    }

    @Override
    public synchronized Node updateNodeStatus(UnaryOperator<Node> change) {
        node = change.apply(node);
        return node;
    }

    @Override
    public synchronized void updateCsiNode(UnaryOperator<CSINode> change) {
        csiNode = change.apply(csiNode);
    }

    @Override
    public void updateClaimStatus(
            PersistentVolumeClaim changed, UnaryOperator<PersistentVolumeClaim> change) {
        claim = change.apply(changed);
    }

    @Override
    public void recordEvent(
            PersistentVolumeClaim about, boolean warning, String reason, String message) {
        events.add(reason + ": " + message);
    }
}
