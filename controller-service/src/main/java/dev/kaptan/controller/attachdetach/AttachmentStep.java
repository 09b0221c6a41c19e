package dev.kaptan.controller.attachdetach;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.util.List;

/** One action of an attachment plan. */
sealed interface AttachmentStep {

    /** Creates a VolumeAttachment, which the CSI driver's external-attacher acts on. */
    record Attach(String node) implements AttachmentStep {}

    /** Marks the volume attached in the Node's status, and records an Event on its Pods. */
    record MarkAttached(String node, List<Pod> users) implements AttachmentStep {}

    /**
     * Deletes the VolumeAttachment, so that the external-attacher detaches the volume.
     *
     * @param forced whether to detach even though the node, which is out of service or not ready,
     *     reports the volume in use
     */
    record Detach(VolumeAttachment attachment, boolean forced) implements AttachmentStep {}

    /** Records a warning Event on a Pod that explains why it is waiting. */
    record WarnPod(Pod pod, String message) implements AttachmentStep {}
}
