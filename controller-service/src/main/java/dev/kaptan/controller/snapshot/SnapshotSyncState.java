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
 * What the plan of a snapshot depends on.
 *
 * @param content of the name that its content has, or null
 * @param classes all VolumeSnapshotClasses
 * @param claim that it is taken of; null if there is none
 * @param volume of that claim, or null
 * @param node that has the volume, or null
 * @param restoring whether a claim waits to be filled from it
 * @param claimWanted whether another snapshot is being taken of the claim
 */
record SnapshotSyncState(
        VolumeSnapshotView snapshot,
        @Nullable SnapshotContentView content,
        List<GenericKubernetesResource> classes,
        @Nullable PersistentVolumeClaim claim,
        @Nullable PersistentVolume volume,
        @Nullable String node,
        boolean restoring,
        boolean claimWanted,
        Instant now) {

    SnapshotSyncState {
        classes = List.copyOf(classes);
    }

    /** The class that the snapshot names, or null. */
    @Nullable GenericKubernetesResource namedClass() {
        return classes.stream()
                .filter(each -> each.getMetadata().getName().equals(snapshot.className()))
                .findFirst()
                .orElse(null);
    }

    /** The classes of this driver for snapshots that name none. */
    List<GenericKubernetesResource> defaultClasses() {
        return classes.stream()
                .filter(SnapshotSyncState::isOurs)
                .filter(each ->
                        "true".equals(StorageClasses.annotation(each, SnapshotApi.DEFAULT_CLASS)))
                .toList();
    }

    static boolean isOurs(GenericKubernetesResource snapshotClass) {
        return NodeDirectoryClient.DRIVER.equals(snapshotClass.get("driver"));
    }

    /** Whether the claim's volume is a directory that a node keeps. */
    boolean hasDirectory() {
        return volume != null
                && NodeDirectoryClient.DRIVER.equals(
                        StorageClasses.annotation(volume, StorageAnnotations.PROVISIONED_BY));
    }

    /**
     * Whether the snapshot is one of directories. Where nothing tells yet, it counts as one only in
     * a cluster without other drivers of snapshots, whose controller would say something else.
     */
    boolean isOurs() {
        if (content != null) {
            return content.isDirectory();
        }
        var named = namedClass();
        if (named != null) {
            return isOurs(named);
        }
        return hasDirectory() || volume == null && classes.stream().allMatch(SnapshotSyncState::isOurs);
    }
}
