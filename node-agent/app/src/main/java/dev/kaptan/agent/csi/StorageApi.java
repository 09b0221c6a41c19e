package dev.kaptan.agent.csi;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;

/**
 * What the API server knows of storage, and what the node tells it. Calls block. A change is a pure
 * function: it is applied again where somebody else has written meanwhile, and nothing is written
 * where it changes nothing.
 */
public interface StorageApi {

    /** How a driver wants to be called; null where nobody has said so. */
    @Nullable CSIDriver driver(String name);

    /** The attachment of that name, or null. */
    @Nullable VolumeAttachment attachment(String name);

    /** Changes this node's object, but for its status. */
    void changeNode(UnaryOperator<Node> change);

    /** Changes the status of this node's object, and returns what the API has then. */
    Node changeNodeStatus(UnaryOperator<Node> change);

    /** Changes this node's CSINode, which is made if there is none. */
    void changeCsiNode(UnaryOperator<CSINode> change);

    /** Changes the status of a claim. */
    void changeClaimStatus(
            PersistentVolumeClaim claim, UnaryOperator<PersistentVolumeClaim> change);

    /** Tells users of something that happened to a claim. */
    void tell(PersistentVolumeClaim claim, boolean warning, String reason, String message);
}
