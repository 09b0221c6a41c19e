package dev.kaptan.controller.snapshot;

import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/**
 * The inputs for planning one sync of a VolumeSnapshot.
 *
 * @param content the snapshot's VolumeSnapshotContent, or null
 * @param classes all VolumeSnapshotClasses
 * @param claim the source claim, or null
 * @param volume that claim's volume, or null
 * @param node the node that has the volume, or null
 * @param restoring whether a claim is waiting to be restored from the snapshot
 * @param claimHasOtherSnapshot whether another snapshot of the claim is being taken
 */
record SnapshotSyncState(
        VolumeSnapshotView snapshot,
        @Nullable SnapshotContentView content,
        List<GenericKubernetesResource> classes,
        @Nullable PersistentVolumeClaim claim,
        @Nullable PersistentVolume volume,
        @Nullable String node,
        boolean restoring,
        boolean claimHasOtherSnapshot,
        Instant now) {

    SnapshotSyncState {
        classes = List.copyOf(classes);
    }

    /** Returns the class that the snapshot names, or null. */
    @Nullable GenericKubernetesResource namedClass() {
        return classes.stream()
                .filter(each -> each.getMetadata().getName().equals(snapshot.className()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the default VolumeSnapshotClasses of the built-in directory driver. */
    List<GenericKubernetesResource> defaultClasses() {
        return classes.stream()
                .filter(SnapshotSyncState::isOurs)
                .filter(each ->
                        "true"
                                .equals(
                                        StorageClasses.annotation(
                                                each, SnapshotApiConstants.DEFAULT_CLASS)))
                .toList();
    }

    static boolean isOurs(GenericKubernetesResource snapshotClass) {
        return NodeDirectoryClient.DRIVER.equals(snapshotClass.get("driver"));
    }

    /** Returns whether the claim's volume belongs to the built-in directory driver. */
    boolean hasDirectory() {
        return volume != null
                && NodeDirectoryClient.DRIVER.equals(
                        StorageClasses.annotation(volume, StorageAnnotations.PROVISIONED_BY));
    }

    /**
     * Returns whether the snapshot belongs to the built-in directory driver, judging by its
     * VolumeSnapshotContent, class or volume. If none of them exists, returns true only if no other
     * driver has a VolumeSnapshotClass.
     */
    boolean isOurs() {
        if (content != null) {
            return content.isDirectory();
        }
        var named = namedClass();
        if (named != null) {
            return isOurs(named);
        }
        return hasDirectory()
                || volume == null && classes.stream().allMatch(SnapshotSyncState::isOurs);
    }
}
