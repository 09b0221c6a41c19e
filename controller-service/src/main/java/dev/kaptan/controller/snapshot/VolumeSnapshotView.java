package dev.kaptan.controller.snapshot;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** A typed read-only view of a VolumeSnapshot. */
public record VolumeSnapshotView(GenericKubernetesResource object) {

    /** Returns the snapshot's namespace and name. */
    public ObjectKey key() {
        return ObjectKey.of(object);
    }

    String uid() {
        return object.getMetadata().getUid();
    }

    /** Returns the source claim's name; null for a pre-provisioned snapshot. */
    @Nullable String claim() {
        return object.get("spec", "source", "persistentVolumeClaimName");
    }

    /** Returns the name of the pre-provisioned VolumeSnapshotContent, or null. */
    @Nullable String preProvisionedContent() {
        return object.get("spec", "source", "volumeSnapshotContentName");
    }

    @Nullable String className() {
        return object.get("spec", "volumeSnapshotClassName");
    }

    /** Returns the name of the snapshot's VolumeSnapshotContent, which may not exist yet. */
    public String contentName() {
        var prepared = preProvisionedContent();
        return prepared == null ? "snapcontent-" + uid() : prepared;
    }

    /** Returns the name of the bound VolumeSnapshotContent, or null. */
    public @Nullable String boundContent() {
        return object.get("status", "boundVolumeSnapshotContentName");
    }

    public boolean isReady() {
        return Boolean.TRUE.equals(object.get("status", "readyToUse"));
    }

    /** Returns the minimum size of a volume restored from this snapshot, or null. */
    public @Nullable String restoreSize() {
        Object size = object.get("status", "restoreSize");
        return size == null ? null : size.toString();
    }

    /** Returns the last error, with {@code message} and {@code time}. */
    @Nullable Map<String, Object> error() {
        return object.get("status", "error");
    }

    /** Returns whether the snapshot has a finalizer that this controller must remove. */
    boolean hasProtectionFinalizer() {
        var finalizers = object.getMetadata().getFinalizers();
        return finalizers.contains(SnapshotApiConstants.SNAPSHOT_AS_SOURCE_FINALIZER)
                || finalizers.contains(SnapshotApiConstants.SNAPSHOT_BOUND_FINALIZER);
    }
}
