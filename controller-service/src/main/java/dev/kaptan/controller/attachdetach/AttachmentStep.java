package dev.kaptan.controller.attachdetach;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.util.List;

/** One thing that a plan asks for. */
sealed interface AttachmentStep {

    /** Asks the driver's attacher to attach the volume. */
    record Attach(String node) implements AttachmentStep {}

    /** Tells the node that the volume is attached, and users of its Pods. */
    record MarkAttached(String node, List<Pod> users) implements AttachmentStep {}

    /**
     * Asks the attacher to detach the volume.
     *
     * @param forced whether the node is not asked, as it is out of service or silent
     */
    record Detach(VolumeAttachment attachment, boolean forced) implements AttachmentStep {}

    /** Says on a Pod why it has to wait. */
    record WarnPod(Pod pod, String message) implements AttachmentStep {}
}
