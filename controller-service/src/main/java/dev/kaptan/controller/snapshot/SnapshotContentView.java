package dev.kaptan.controller.snapshot;

import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;

/** A typed read-only view of a VolumeSnapshotContent. */
public record SnapshotContentView(GenericKubernetesResource object) {

    String name() {
        return object.getMetadata().getName();
    }

    /** Returns whether the content belongs to the built-in directory driver. */
    public boolean isDirectory() {
        return NodeDirectoryClient.DRIVER.equals(object.get("spec", "driver"));
    }

    /** Returns the source volume's handle; null for a pre-provisioned snapshot. */
    @Nullable String volume() {
        return object.get("spec", "source", "volumeHandle");
    }

    /** Returns the handle of a pre-provisioned snapshot, or null. */
    @Nullable String preProvisionedHandle() {
        return object.get("spec", "source", "snapshotHandle");
    }

    /** Returns the snapshot handle once the snapshot is taken, or null. */
    public @Nullable String handle() {
        return object.get("status", "snapshotHandle");
    }

    boolean isReady() {
        return Boolean.TRUE.equals(object.get("status", "readyToUse"));
    }

    boolean deletesData() {
        return "Delete".equals(object.get("spec", "deletionPolicy"));
    }

    boolean isMarkedForDeletion() {
        return StorageClasses.annotation(object, SnapshotApiConstants.BEING_DELETED) != null;
    }

    /** Returns the creation time in nanoseconds since the epoch, or null. */
    @Nullable Long creationTime() {
        Number time = object.get("status", "creationTime");
        return time == null ? null : time.longValue();
    }

    /** Returns the restore size in bytes, or null. */
    @Nullable Long restoreSize() {
        Number size = object.get("status", "restoreSize");
        return size == null ? null : size.longValue();
    }

    @Nullable Map<String, Object> error() {
        return object.get("status", "error");
    }

    /** Returns the UID of the bound VolumeSnapshot; empty if it is referenced only by name. */
    String snapshotUid() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "uid"), "");
    }

    String snapshotNamespace() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "namespace"), "");
    }

    String snapshotName() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "name"), "");
    }

    /** Returns whether the content references that snapshot, by UID or only by name. */
    boolean isFor(VolumeSnapshotView snapshot) {
        return snapshotName().equals(snapshot.key().name())
                && snapshotNamespace().equals(snapshot.key().namespace())
                && (snapshotUid().isEmpty() || snapshotUid().equals(snapshot.uid()));
    }

    /** Returns whether the content is bound to that snapshot by UID. */
    public boolean isBoundTo(VolumeSnapshotView snapshot) {
        return isFor(snapshot) && snapshotUid().equals(snapshot.uid());
    }
}
