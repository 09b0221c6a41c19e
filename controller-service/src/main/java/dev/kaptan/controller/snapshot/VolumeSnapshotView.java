package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** A VolumeSnapshot as controllers read it. */
public record VolumeSnapshotView(GenericKubernetesResource object) {

    /** {@code NAMESPACE/NAME}, as Events call it. */
    public ObjectKey key() {
        return ObjectKey.of(object);
    }

    String uid() {
        return object.getMetadata().getUid();
    }

    /** The claim that it is taken of; null where its content is there already. */
    @Nullable String claim() {
        return object.get("spec", "source", "persistentVolumeClaimName");
    }

    /** The content that somebody has prepared for it, or null. */
    @Nullable String preparedContent() {
        return object.get("spec", "source", "volumeSnapshotContentName");
    }

    @Nullable String className() {
        return object.get("spec", "volumeSnapshotClassName");
    }

    /** The name of its content, be that there or not; upstream's. */
    public String contentName() {
        var prepared = preparedContent();
        return prepared == null ? "snapcontent-" + uid() : prepared;
    }

    /** The content that it shows, or null. */
    public @Nullable String boundContent() {
        return object.get("status", "boundVolumeSnapshotContentName");
    }

    public boolean isReady() {
        return Boolean.TRUE.equals(object.get("status", "readyToUse"));
    }

    /** The least size of a volume that is filled from it, or null. */
    public @Nullable String restoreSize() {
        Object size = object.get("status", "restoreSize");
        return size == null ? null : size.toString();
    }

    /** What was wrong last: {@code message} and {@code time}. */
    @Nullable Map<String, Object> error() {
        return object.get("status", "error");
    }

    /** Whether it has a finalizer that its plan must remove. */
    boolean isGuarded() {
        var finalizers = object.getMetadata().getFinalizers();
        return finalizers.contains(SnapshotApi.AS_SOURCE)
                || finalizers.contains(SnapshotApi.BOUND);
    }
}
