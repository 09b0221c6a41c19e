package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.controller.directory.VolumeNodeResolver;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The informers for snapshots and related objects, started once the CRDs exist. The watches on
 * VolumeSnapshotClasses and claims start only when the first snapshot appears.
 */
final class SnapshotInformers {
    private final SharedInformers informers;
    private final Informer<GenericKubernetesResource> snapshots;
    private final Informer<GenericKubernetesResource> contents;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeNodeResolver nodes;
    private final Consumer<ObjectKey> enqueueSnapshot;
    private @Nullable Informer<GenericKubernetesResource> classes;

    /**
     * Creates the informers.
     *
     * @param enqueueSnapshot receives the keys of VolumeSnapshots that need a sync
     * @param enqueueContent receives the keys of changed VolumeSnapshotContents
     */
    SnapshotInformers(
            SharedInformers informers,
            Consumer<ObjectKey> enqueueSnapshot,
            Consumer<ObjectKey> enqueueContent) {
        this.informers = informers;
        this.enqueueSnapshot = enqueueSnapshot;
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        nodes = new VolumeNodeResolver(informers.of(Node.class).store());
        snapshots =
                informers
                        .of(SnapshotApiConstants.resource(SnapshotApiConstants.SNAPSHOTS))
                        .handle(
                                InformerEventHandler.onAny(
                                        each -> enqueueSnapshot.accept(ObjectKey.of(each))));
        contents =
                informers
                        .of(SnapshotApiConstants.resource(SnapshotApiConstants.CONTENTS))
                        .handle(
                                InformerEventHandler.onAny(each -> {
                                    enqueueContent.accept(ObjectKey.of(each));
                                    var content = new SnapshotContentView(each);
                                    enqueueSnapshot.accept(
                                            new ObjectKey(
                                                    content.snapshotNamespace(),
                                                    content.snapshotName()));
                                }));
    }

    /**
     * Returns whether all informers have synced. The first call starts the VolumeSnapshotClass
     * informer.
     */
    boolean synced() {
        var known = classes;
        if (known == null) {
            known =
                    informers
                            .of(SnapshotApiConstants.resource(SnapshotApiConstants.CLASSES))
                            .handle(InformerEventHandler.onAny(each -> enqueueAll()));
            classes = known;
            var claimed =
                    informers
                            .of(PersistentVolumeClaim.class)
                            .handle(InformerEventHandler.onAny(this::changed));
        }
        return known.synced() && snapshots.synced() && contents.synced();
    }

    private void enqueueAll() {
        snapshots.store().list().forEach(each -> enqueueSnapshot.accept(ObjectKey.of(each)));
    }

    /** Enqueues the snapshots of this claim, and the snapshot that is its data source. */
    private void changed(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        var source = claim.getSpec().getDataSource();
        for (var snapshot : snapshots.store().inNamespace(meta.getNamespace())) {
            if (meta.getName().equals(new VolumeSnapshotView(snapshot).claim())
                    || source != null
                            && source.getName().equals(snapshot.getMetadata().getName())) {
                enqueueSnapshot.accept(ObjectKey.of(snapshot));
            }
        }
    }

    @Nullable SnapshotContentView content(ObjectKey key) {
        var found = contents.store().get(key);
        return found == null ? null : new SnapshotContentView(found);
    }

    /** Collects the inputs for planning a snapshot's sync. Returns null if the snapshot is gone. */
    @Nullable SnapshotSyncState view(ObjectKey key, Instant now) {
        var found = snapshots.store().get(key);
        if (found == null || classes == null) {
            return null;
        }
        var snapshot = new VolumeSnapshotView(found);
        var name = snapshot.claim();
        var claim = name == null ? null : claims.get(key.namespace(), name);
        var bound = claim == null ? null : claim.getSpec().getVolumeName();
        var volume = bound == null || bound.isEmpty() ? null : volumes.get(null, bound);
        return new SnapshotSyncState(
                snapshot,
                content(new ObjectKey(null, snapshot.contentName())),
                List.copyOf(classes.store().list()),
                claim,
                volume,
                volume == null ? null : nodes.of(volume),
                isBeingRestored(key),
                name != null && hasOtherPendingSnapshot(snapshot, name),
                now);
    }

    private boolean isBeingRestored(ObjectKey snapshot) {
        return claims.inNamespace(snapshot.requiredNamespace()).stream()
                .filter(claim ->
                        claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase()))
                .map(claim -> claim.getSpec().getDataSource())
                .filter(Objects::nonNull)
                .anyMatch(source ->
                        "VolumeSnapshot".equals(source.getKind())
                                && source.getName().equals(snapshot.name()));
    }

    /** Returns whether another snapshot of the claim is being taken. */
    private boolean hasOtherPendingSnapshot(VolumeSnapshotView own, String claim) {
        return snapshots.store().inNamespace(own.key().requiredNamespace()).stream()
                .map(VolumeSnapshotView::new)
                .filter(other -> !other.uid().equals(own.uid()))
                .anyMatch(other -> claim.equals(other.claim()) && !other.isReady());
    }
}
