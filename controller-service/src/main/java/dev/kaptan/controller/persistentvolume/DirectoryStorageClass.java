package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;

import java.util.ArrayList;
import java.util.List;

/** The built-in StorageClass. Each volume is a directory on the node of its first Pod. */
final class DirectoryStorageClass {
    static final String PROVISIONER = NodeDirectoryClient.DRIVER;

    /** Upstream's finalizer, which blocks a volume's deletion until its data is deleted. */
    static final String PROVISIONER_FINALIZER =
            "external-provisioner.volume.kubernetes.io/finalizer";

    /**
     * Blocks a claim's deletion until the copy of its data source becomes a volume or is deleted.
     */
    private static final String POPULATING_FINALIZER = "kaptan.dev/volume-being-filled";

    private DirectoryStorageClass() {}

    /**
     * Returns whether the claim may have a partially copied directory that no volume references
     * yet.
     */
    static boolean isBeingPopulated(PersistentVolumeClaim claim) {
        return claim.getMetadata().getFinalizers().contains(POPULATING_FINALIZER);
    }

    /** Returns the claim's finalizers with or without the populating finalizer. */
    static List<String> finalizersOf(PersistentVolumeClaim claim, boolean populating) {
        var all = new ArrayList<>(claim.getMetadata().getFinalizers());
        all.remove(POPULATING_FINALIZER);
        if (populating) {
            all.add(POPULATING_FINALIZER);
        }
        return all;
    }

    /** Returns the default StorageClass, {@code standard}. */
    static StorageClass standard() {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName("standard")
                .addToAnnotations(StorageAnnotations.DEFAULT_CLASS, "true")
                .endMetadata()
                .withProvisioner(PROVISIONER)
                .withReclaimPolicy("Delete")
                .withVolumeBindingMode("WaitForFirstConsumer")
                .withAllowVolumeExpansion(true)
                .build();
    }
}
