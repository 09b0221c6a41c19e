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
 * What the plan of a volume depends on.
 *
 * @param volume of a CSI driver
 * @param attaches whether the driver attaches its volumes at all
 * @param users the Pods that need the volume, by the nodes that they are bound to
 * @param nodes those of users and attachments, by name; without those that are gone
 * @param idle for how long nobody has needed an attachment, by its name; absent while somebody does
 */
record VolumeAttachState(
        PersistentVolume volume,
        boolean attaches,
        List<VolumeAttachment> attachments,
        SortedMap<String, List<Pod>> users,
        Map<String, Node> nodes,
        Map<String, Duration> idle) {

    VolumeAttachState {
        attachments = List.copyOf(attachments);
        users = new TreeMap<>(users);
        nodes = Map.copyOf(nodes);
        idle = Map.copyOf(idle);
    }

    /** As the status of a Node names it. */
    String name() {
        return nameOf(volume);
    }

    static String nameOf(PersistentVolume volume) {
        var source = volume.getSpec().getCsi();
        return CsiVolumeNames.inStatus(source.getDriver(), source.getVolumeHandle());
    }

    /** Whether Pods of that node need the volume attached. */
    boolean wantedOn(String node) {
        var found = nodes.get(node);
        return attaches && users.containsKey(node) && found != null && isManaged(found);
    }

    /** Some agents attach volumes themselves, or have none that could be attached. */
    private static boolean isManaged(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations != null && "true".equals(annotations.get(CsiVolumeNames.MANAGED));
    }

    boolean isAnnouncedTo(String node) {
        var found = nodes.get(node);
        return found != null
                && status(found).getVolumesAttached().stream()
                        .anyMatch(each -> each.getName().equals(name()));
    }

    /** Nodes that somebody made by hand may have none. */
    static NodeStatus status(Node node) {
        return node.getStatus() == null ? new NodeStatus() : node.getStatus();
    }

    static List<Taint> taints(Node node) {
        return node.getSpec() == null ? List.of() : node.getSpec().getTaints();
    }

    /** Whether only one node at a time may have it. */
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
