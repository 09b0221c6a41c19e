package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;

import java.util.ArrayList;
import java.util.List;

/** The class whose volumes are directories on the node of their first Pod. */
final class DirectoryStorageClass {
    static final String PROVISIONER = NodeDirectoryClient.DRIVER;

    /** Upstream's, which keeps a volume until its provisioner has removed the data. */
    static final String GUARD = "external-provisioner.volume.kubernetes.io/finalizer";

    /** Keeps a claim until what was copied for it belongs to a volume, or is removed. */
    private static final String FILLING = "kaptan.dev/volume-being-filled";

    private DirectoryStorageClass() {}

    /** Whether a directory may have been begun for the claim that no volume names. */
    static boolean isBeingFilled(PersistentVolumeClaim claim) {
        return claim.getMetadata().getFinalizers().contains(FILLING);
    }

    /** The finalizers of a claim with that mark, or without it. */
    static List<String> marked(PersistentVolumeClaim claim, boolean filling) {
        var all = new ArrayList<>(claim.getMetadata().getFinalizers());
        all.remove(FILLING);
        if (filling) {
            all.add(FILLING);
        }
        return all;
    }

    /** {@code standard}, the class of claims that name none. */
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
