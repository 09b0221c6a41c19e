package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.volume.StorageClasses;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What the plan of a claim depends on.
 *
 * @param storageClass that the claim names; null if it names none, or one that is not there
 * @param standard the class of claims that name none, or null
 * @param volume that the claim names; null if it names none, or one that is not there
 * @param candidates volumes of the claim's class that nobody has, and those that are held for it
 * @param waitingPods names of the Pods that use the claim and have no Node yet
 */
record PvcBindingState(
        PersistentVolumeClaim claim,
        @Nullable StorageClass storageClass,
        @Nullable StorageClass standard,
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
