package dev.kaptan.scheduler.volume;

import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.reader.NodeAffinityReader;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * An unbound claim whose StorageClass uses {@code WaitForFirstConsumer}.
 *
 * @param candidates the PersistentVolumes that are available or pre-bound to the claim
 * @param hasCapacity tests whether the provisioner has capacity for the claim on a Node
 */
public record DelayedBindingClaim(
        PersistentVolumeClaim claim,
        StorageClass storageClass,
        List<PersistentVolume> candidates,
        Predicate<NodeDescription> hasCapacity) {

    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    public DelayedBindingClaim {
        candidates = List.copyOf(candidates);
    }

    /** Returns the Node in the claim's selected-node annotation, or null if it has none. */
    public @Nullable String selectedNode() {
        return StorageClasses.annotation(claim, StorageAnnotations.SELECTED_NODE);
    }

    @Nullable PersistentVolume volumeOn(NodeDescription node, Set<String> taken) {
        if (selectedNode() != null) {
            return null; // its volume is being provisioned
        }
        var free =
                candidates.stream()
                        .filter(volume -> !taken.contains(volume.getMetadata().getName()))
                        .toList();
        return PersistentVolumeMatcher.best(
                claim,
                free,
                volume -> NodeAffinityReader.matches(volume.getSpec().getNodeAffinity(), node),
                false);
    }

    boolean canProvisionOn(NodeDescription node) {
        var selected = selectedNode();
        return !storageClass.getProvisioner().equals(NO_PROVISIONER)
                && (selected == null || selected.equals(node.name()))
                && NodeAffinityReader.matches(storageClass.getAllowedTopologies(), node);
    }
}
