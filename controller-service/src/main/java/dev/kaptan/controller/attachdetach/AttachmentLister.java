package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks up PersistentVolumes and their claims, Pods, Nodes and VolumeAttachments in informer
 * caches.
 */
final class AttachmentLister {
    private static final String OF_VOLUME = "volume";
    private static final String ON_NODE = "node";

    private final Store<Pod> pods;
    private final Store<Node> nodes;
    private final Store<PersistentVolume> volumes;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<CSIDriver> drivers;
    private final Store<VolumeAttachment> attachments;

    AttachmentLister(SharedInformers informers) {
        pods =
                informers
                        .of(Pod.class)
                        .index(PodVolumeClaims.index())
                        .index(CacheIndex.podsByNode())
                        .store();
        nodes = informers.of(Node.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        claims = informers.of(PersistentVolumeClaim.class).store();
        drivers = informers.of(CSIDriver.class).store();
        attachments =
                informers
                        .of(VolumeAttachment.class)
                        .index(new CacheIndex<>(OF_VOLUME, each -> List.of(volumeOf(each))))
                        .index(
                                new CacheIndex<>(
                                        ON_NODE, each -> List.of(each.getSpec().getNodeName())))
                        .store();
    }

    /** Returns the name of the attachment's PersistentVolume, or an empty string if it has none. */
    static String volumeOf(VolumeAttachment attachment) {
        var name = attachment.getSpec().getSource().getPersistentVolumeName();
        return Objects.requireNonNullElse(name, "");
    }

    /** Returns the names of the volumes that a Pod's claims are bound to. */
    List<String> volumesOf(Pod pod) {
        return PodVolumeClaims.of(pod).stream()
                .map(name -> claims.get(pod.getMetadata().getNamespace(), name))
                .filter(Objects::nonNull)
                .map(claim -> claim.getSpec().getVolumeName())
                .filter(name -> name != null && !name.isEmpty())
                .toList();
    }

    /** Returns the names of the volumes that are attached to a node or needed by its Pods. */
    Stream<String> volumesOn(String node) {
        return Stream.concat(
                attachments.byIndex(ON_NODE, node).stream().map(AttachmentLister::volumeOf),
                pods.byIndex(CacheIndex.NODE, node).stream()
                        .flatMap(pod -> volumesOf(pod).stream()));
    }

    Collection<PersistentVolume> volumes() {
        return volumes.list();
    }

    /**
     * Returns a volume's attachment state, or null if it was deleted or is not a CSI volume.
     *
     * @param idle returns how long an attachment has been unneeded
     */
    @Nullable VolumeAttachState of(String name, Function<String, Duration> idle) {
        var volume = volumes.get(null, name);
        if (volume == null || volume.getSpec().getCsi() == null) {
            return null;
        }
        var users = users(volume);
        var own = attachments.byIndex(OF_VOLUME, name);
        var found = new HashMap<String, Node>();
        Stream.concat(
                        users.keySet().stream(),
                        own.stream().map(each -> each.getSpec().getNodeName()))
                .map(node -> nodes.get(null, node))
                .filter(Objects::nonNull)
                .forEach(node -> found.put(node.getMetadata().getName(), node));
        var unneeded = new HashMap<String, Duration>();
        own.stream()
                .filter(each -> !users.containsKey(each.getSpec().getNodeName()))
                .map(each -> each.getMetadata().getName())
                .forEach(each -> unneeded.put(each, idle.apply(each)));
        return new VolumeAttachState(volume, isAttachRequired(volume), own, users, found, unneeded);
    }

    private boolean isAttachRequired(PersistentVolume volume) {
        var driver = drivers.get(null, volume.getSpec().getCsi().getDriver());
        return driver == null || !Boolean.FALSE.equals(driver.getSpec().getAttachRequired());
    }

    private TreeMap<String, List<Pod>> users(PersistentVolume volume) {
        var users = new TreeMap<String, List<Pod>>();
        var holder = volume.getSpec().getClaimRef();
        if (holder == null) {
            return users;
        }
        var key = ObjectKey.of(holder);
        var claim = claims.get(key);
        if (claim == null || !claim.getMetadata().getUid().equals(holder.getUid())) {
            return users;
        }
        for (var pod : pods.byIndex(PodVolumeClaims.INDEX, key.toString())) {
            var node = pod.getSpec().getNodeName();
            if (node != null && !node.isEmpty() && !isPodTerminated(pod)) {
                users.merge(
                        node,
                        List.of(pod),
                        (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
            }
        }
        return users;
    }

    /** Upstream's {@code IsPodTerminated}. */
    private static boolean isPodTerminated(Pod pod) {
        return PodStatusQueries.isFinished(pod)
                || OwnerReferences.isTerminating(pod)
                        && (pod.getStatus() == null
                                || pod.getStatus().getContainerStatuses().stream()
                                        .noneMatch(AttachmentLister::isRunning));
    }

    private static boolean isRunning(ContainerStatus status) {
        return status.getState() == null || status.getState().getRunning() != null;
    }
}
