package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.controller.crd.BundledCrds;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.List;

/** The kinds of {@code snapshot.storage.k8s.io}, and the marks that controllers leave on them. */
final class SnapshotApi {
    static final String GROUP = "snapshot.storage.k8s.io";
    static final String VERSION = "v1";
    static final String API = "/apis/" + GROUP + "/" + VERSION;

    static final String SNAPSHOTS = "volumesnapshots";
    static final String CONTENTS = "volumesnapshotcontents";
    static final String CLASSES = "volumesnapshotclasses";

    private static final String MARK = "snapshot.storage.kubernetes.io/";

    /** On a VolumeSnapshotClass: the one of its driver for snapshots that name none. */
    static final String DEFAULT_CLASS = MARK + "is-default-class";

    /** On a content: its snapshot is being deleted, and so may its data. */
    static final String BEING_DELETED = MARK + "volumesnapshot-being-deleted";

    /** Finalizer of a snapshot that a claim may be filled from. */
    static final String AS_SOURCE = MARK + "volumesnapshot-as-source-protection";

    /** Finalizer of a snapshot whose content goes first. */
    static final String BOUND = MARK + "volumesnapshot-bound-protection";

    /** Finalizer of a content whose data goes first. */
    static final String CONTENT = MARK + "volumesnapshotcontent-bound-protection";

    /** Finalizer of a claim that a snapshot is being taken of. */
    static final String CLAIM = MARK + "pvc-as-source-protection";

    private SnapshotApi() {}

    static BundledCrds definitions(KubernetesClient client) {
        return new BundledCrds(
                client,
                GROUP,
                List.of(VERSION),
                List.of(CLASSES, CONTENTS, SNAPSHOTS),
                kind ->
                        BundledCrds.read(
                                SnapshotApi.class, kind, client.getKubernetesSerialization()));
    }

    static WatchedResource<GenericKubernetesResource> resource(String plural) {
        return new WatchedResource<>(GenericKubernetesResource.class, API + "/" + plural, null, false);
    }
}
