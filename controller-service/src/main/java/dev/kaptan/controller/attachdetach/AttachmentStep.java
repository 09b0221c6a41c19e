package dev.kaptan.controller.attachdetach;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.util.List;

/** One action of an attachment plan. */
sealed interface AttachmentStep {

    /** Creates a VolumeAttachment for the driver's attacher. */
    record Attach(String node) implements AttachmentStep {}

    /** Marks the volume attached in the Node's status, and records an Event on its Pods. */
    record MarkAttached(String node, List<Pod> users) implements AttachmentStep {}

    /**
     * Requests that the attacher detach the volume.
     *
     * @param forced whether to ignore that the node reports it in use, because the node is out of
     *     service or not ready
     */
    record Detach(VolumeAttachment attachment, boolean forced) implements AttachmentStep {}

    /** Records a warning Event on a Pod that explains why it is waiting. */
    record WarnPod(Pod pod, String message) implements AttachmentStep {}
}
