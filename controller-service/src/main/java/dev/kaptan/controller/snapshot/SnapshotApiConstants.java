package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.controller.crd.BundledCrdInstaller;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.List;

/**
 * The resources of {@code snapshot.storage.k8s.io}, and the annotations and finalizers that
 * controllers set on them.
 */
final class SnapshotApiConstants {
    static final String GROUP = "snapshot.storage.k8s.io";
    static final String VERSION = "v1";
    static final String API = "/apis/" + GROUP + "/" + VERSION;

    static final String SNAPSHOTS = "volumesnapshots";
    static final String CONTENTS = "volumesnapshotcontents";
    static final String CLASSES = "volumesnapshotclasses";

    private static final String PREFIX = "snapshot.storage.kubernetes.io/";

    /** Marks a VolumeSnapshotClass as its driver's default. */
    static final String DEFAULT_CLASS = PREFIX + "is-default-class";

    /**
     * Marks a VolumeSnapshotContent whose VolumeSnapshot is being deleted, so that its data may be
     * deleted too.
     */
    static final String BEING_DELETED = PREFIX + "volumesnapshot-being-deleted";

    /** Protects a snapshot while a claim may be restored from it. */
    static final String SNAPSHOT_AS_SOURCE_FINALIZER =
            PREFIX + "volumesnapshot-as-source-protection";

    /** Protects a VolumeSnapshot until its VolumeSnapshotContent is deleted. */
    static final String SNAPSHOT_BOUND_FINALIZER = PREFIX + "volumesnapshot-bound-protection";

    /** Protects a VolumeSnapshotContent until its data is deleted. */
    static final String CONTENT_FINALIZER = PREFIX + "volumesnapshotcontent-bound-protection";

    /** Protects a claim while a snapshot of it is being taken. */
    static final String PVC_FINALIZER = PREFIX + "pvc-as-source-protection";

    private SnapshotApiConstants() {}

    static BundledCrdInstaller crds(KubernetesClient client) {
        return new BundledCrdInstaller(
                client,
                GROUP,
                List.of(VERSION),
                List.of(CLASSES, CONTENTS, SNAPSHOTS),
                kind ->
                        BundledCrdInstaller.read(
                                SnapshotApiConstants.class,
                                kind,
                                client.getKubernetesSerialization()));
    }

    static WatchedResource<GenericKubernetesResource> resource(String plural) {
        return new WatchedResource<>(
                GenericKubernetesResource.class, API + "/" + plural, null, false);
    }
}
