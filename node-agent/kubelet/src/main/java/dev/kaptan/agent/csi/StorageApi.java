package dev.kaptan.agent.csi;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;

/**
 * The node's access to storage-related API objects. Calls block. Update methods take a pure
 * function, which they reapply after a conflict. They skip the write if nothing changes.
 */
public interface StorageApi {

    /** Returns the CSIDriver object, or null if it does not exist. */
    @Nullable CSIDriver driver(String name);

    /** Returns the VolumeAttachment, or null if it does not exist. */
    @Nullable VolumeAttachment attachment(String name);

    /** Updates this node's Node object, except its status. */
    void updateNode(UnaryOperator<Node> change);

    /** Updates the status of this node's Node object and returns the result. */
    Node updateNodeStatus(UnaryOperator<Node> change);

    /** Updates this node's CSINode, creating it if necessary. */
    void updateCsiNode(UnaryOperator<CSINode> change);

    /** Updates the status of a PersistentVolumeClaim. */
    void updateClaimStatus(
            PersistentVolumeClaim claim, UnaryOperator<PersistentVolumeClaim> change);

    /** Records an event on a PersistentVolumeClaim. */
    void recordEvent(PersistentVolumeClaim claim, boolean warning, String reason, String message);
}
