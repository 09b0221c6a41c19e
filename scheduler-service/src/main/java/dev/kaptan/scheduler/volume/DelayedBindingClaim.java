package dev.kaptan.scheduler.volume;

import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.reader.NodeSelectors;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A claim whose class waits for its first Pod.
 *
 * @param candidates volumes that nobody has and those that are held for the claim
 * @param room where the provisioner has room for another volume
 */
public record DelayedBindingClaim(
        PersistentVolumeClaim claim,
        StorageClass storageClass,
        List<PersistentVolume> candidates,
        Predicate<NodeDescription> room) {

    private static final String NOBODY = "kubernetes.io/no-provisioner";

    public DelayedBindingClaim {
        candidates = List.copyOf(candidates);
    }

    /** The Node that an earlier attempt chose, or null. */
    public @Nullable String selectedNode() {
        return StorageClasses.annotation(claim, StorageAnnotations.SELECTED_NODE);
    }

    @Nullable PersistentVolume volumeOn(NodeDescription node, Set<String> taken) {
        if (selectedNode() != null) {
            return null; // its volume is being made
        }
        var free =
                candidates.stream()
                        .filter(volume -> !taken.contains(volume.getMetadata().getName()))
                        .toList();
        return PersistentVolumeMatcher.best(
                claim,
                free,
                volume -> NodeSelectors.matches(volume.getSpec().getNodeAffinity(), node),
                false);
    }

    boolean canBeMadeOn(NodeDescription node) {
        var selected = selectedNode();
        return !storageClass.getProvisioner().equals(NOBODY)
                && (selected == null || selected.equals(node.name()))
                && NodeSelectors.matches(storageClass.getAllowedTopologies(), node);
    }
}
