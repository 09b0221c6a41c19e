package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state from which a volume's attachments are planned.
 *
 * @param volume a CSI volume
 * @param attachRequired whether the driver requires attachment
 * @param users the Pods that need the volume, by node name
 * @param nodes the existing Nodes of those Pods and of the attachments, by name
 * @param unneededFor how long each attachment has been unneeded, by name; absent while it is needed
 */
record VolumeAttachState(
        PersistentVolume volume,
        boolean attachRequired,
        List<VolumeAttachment> attachments,
        SortedMap<String, List<Pod>> users,
        Map<String, Node> nodes,
        Map<String, Duration> unneededFor) {

    VolumeAttachState {
        attachments = List.copyOf(attachments);
        users = new TreeMap<>(users);
        nodes = Map.copyOf(nodes);
        unneededFor = Map.copyOf(unneededFor);
    }

    /** Returns the volume's unique name, as used in a Node's status. */
    String name() {
        return nameOf(volume);
    }

    static String nameOf(PersistentVolume volume) {
        var source = volume.getSpec().getCsi();
        return CsiVolumeNames.inStatus(source.getDriver(), source.getVolumeHandle());
    }

    /** Returns whether Pods on that node need the volume attached. */
    boolean isNeededOn(String node) {
        var found = nodes.get(node);
        return attachRequired && users.containsKey(node) && found != null && isManaged(found);
    }

    /** Returns whether the Node's annotation delegates attach and detach to this controller. */
    private static boolean isManaged(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations != null && "true".equals(annotations.get(CsiVolumeNames.MANAGED));
    }

    boolean isReportedAttachedTo(String node) {
        var found = nodes.get(node);
        return found != null
                && status(found).getVolumesAttached().stream()
                        .anyMatch(each -> each.getName().equals(name()));
    }

    /** Returns the Node's status, or an empty status if it has none. */
    static NodeStatus status(Node node) {
        return node.getStatus() == null ? new NodeStatus() : node.getStatus();
    }

    static List<Taint> taints(Node node) {
        return node.getSpec() == null ? List.of() : node.getSpec().getTaints();
    }

    /** Returns whether the volume may be attached to only one node at a time. */
    boolean isExclusive() {
        var modes = volume.getSpec().getAccessModes();
        return !modes.isEmpty()
                && !modes.contains("ReadWriteMany")
                && !modes.contains("ReadOnlyMany");
    }

    static @Nullable String error(VolumeAttachment attachment) {
        var status = attachment.getStatus();
        return status == null || status.getAttachError() == null
                ? null
                : String.valueOf(status.getAttachError().getMessage());
    }

    static boolean isAttached(VolumeAttachment attachment) {
        return attachment.getStatus() != null
                && Boolean.TRUE.equals(attachment.getStatus().getAttached());
    }
}
