package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.volume.StorageClasses;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The inputs for planning the binding of a PersistentVolumeClaim.
 *
 * @param storageClass the claim's StorageClass; null if unset or not found
 * @param defaultClass the default StorageClass, or null
 * @param volume the volume in the claim's {@code spec.volumeName}; null if unset or not found
 * @param candidates the unbound volumes of the claim's class, and those reserved for the claim
 * @param waitingPods the names of unscheduled Pods that use the claim
 */
record PvcBindingState(
        PersistentVolumeClaim claim,
        @Nullable StorageClass storageClass,
        @Nullable StorageClass defaultClass,
        @Nullable PersistentVolume volume,
        List<PersistentVolume> candidates,
        List<String> waitingPods) {

    PvcBindingState {
        candidates = List.copyOf(candidates);
        waitingPods = List.copyOf(waitingPods);
    }

    @Nullable String annotation(String name) {
        return StorageClasses.annotation(claim, name);
    }

    String volumeName() {
        var name = claim.getSpec().getVolumeName();
        return name == null ? "" : name;
    }
}
