package dev.kaptan.controller.snapshot;

import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.controller.directory.NodeDirectoryClient;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;

/** A VolumeSnapshotContent as controllers read it. */
public record SnapshotContentView(GenericKubernetesResource object) {

    String name() {
        return object.getMetadata().getName();
    }

    /** Whether the snapshot is, or shall be, a directory of a node. */
    public boolean isDirectory() {
        return NodeDirectoryClient.DRIVER.equals(object.get("spec", "driver"));
    }

    /** The volume that the snapshot is taken of; null where the snapshot was there before. */
    @Nullable String volume() {
        return object.get("spec", "source", "volumeHandle");
    }

    /** The snapshot that was there before, or null. */
    @Nullable String preparedHandle() {
        return object.get("spec", "source", "snapshotHandle");
    }

    /** The snapshot once it is taken, or null. */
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
        return StorageClasses.annotation(object, SnapshotApi.BEING_DELETED) != null;
    }

    /** In nanoseconds since 1970, or null. */
    @Nullable Long creationTime() {
        Number time = object.get("status", "creationTime");
        return time == null ? null : time.longValue();
    }

    /** In bytes, or null. */
    @Nullable Long restoreSize() {
        Number size = object.get("status", "restoreSize");
        return size == null ? null : size.longValue();
    }

    @Nullable Map<String, Object> error() {
        return object.get("status", "error");
    }

    /** Of the snapshot that it belongs to; "" for whichever of that name comes first. */
    String snapshotUid() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "uid"), "");
    }

    String snapshotNamespace() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "namespace"), "");
    }

    String snapshotName() {
        return Objects.requireNonNullElse(object.get("spec", "volumeSnapshotRef", "name"), "");
    }

    /** Whether it is for that snapshot, be it by name alone. */
    boolean isFor(VolumeSnapshotView snapshot) {
        return snapshotName().equals(snapshot.key().name())
                && snapshotNamespace().equals(snapshot.key().namespace())
                && (snapshotUid().isEmpty() || snapshotUid().equals(snapshot.uid()));
    }

    /** Whether it belongs to that snapshot for good. */
    public boolean isBoundTo(VolumeSnapshotView snapshot) {
        return isFor(snapshot) && snapshotUid().equals(snapshot.uid());
    }
}
