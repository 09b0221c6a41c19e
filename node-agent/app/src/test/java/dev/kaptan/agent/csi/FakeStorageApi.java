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

/** The storage part of an API server, with the controllers' part done by the test. */
final class FakeStorageApi implements StorageApi {
    static final String NODE = "n1";

    final Map<String, CSIDriver> drivers = new ConcurrentHashMap<>();
    final Map<String, VolumeAttachment> attachments = new ConcurrentHashMap<>();
    final List<String> told = new CopyOnWriteArrayList<>();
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

    /** What controllers and external-attacher do together. */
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
                changeNodeStatus(old ->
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
    public synchronized void changeNode(UnaryOperator<Node> change) {
        node = change.apply(node);
    }

    @Override
    public synchronized Node changeNodeStatus(UnaryOperator<Node> change) {
        node = change.apply(node);
        return node;
    }

    @Override
    public synchronized void changeCsiNode(UnaryOperator<CSINode> change) {
        csiNode = change.apply(csiNode);
    }

    @Override
    public void changeClaimStatus(
            PersistentVolumeClaim changed, UnaryOperator<PersistentVolumeClaim> change) {
        claim = change.apply(changed);
    }

    @Override
    public void tell(PersistentVolumeClaim about, boolean warning, String reason, String message) {
        told.add(reason + ": " + message);
    }
}
