package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.controller.directory.VolumeNodeResolver;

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
 * Snapshots and what belongs to them, followed from when their kinds exist. Classes and claims are
 * followed from the first snapshot on.
 */
final class SnapshotInformers {
    private final SharedInformers informers;
    private final Informer<GenericKubernetesResource> snapshots;
    private final Informer<GenericKubernetesResource> contents;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeNodeResolver nodes;
    private final Consumer<ObjectKey> wake;
    private @Nullable Informer<GenericKubernetesResource> classes;

    /**
     * @param wake hears of snapshots whose plan may have changed
     * @param wakeContent hears of contents
     */
    SnapshotInformers(
            SharedInformers informers, Consumer<ObjectKey> wake, Consumer<ObjectKey> wakeContent) {
        this.informers = informers;
        this.wake = wake;
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        nodes = new VolumeNodeResolver(informers.of(Node.class).store());
        snapshots =
                informers
                        .of(SnapshotApi.resource(SnapshotApi.SNAPSHOTS))
                        .handle(InformerEventHandler.onAny(each -> wake.accept(ObjectKey.of(each))));
        contents =
                informers
                        .of(SnapshotApi.resource(SnapshotApi.CONTENTS))
                        .handle(
                                InformerEventHandler.onAny(each -> {
                                    wakeContent.accept(ObjectKey.of(each));
                                    var content = new SnapshotContentView(each);
                                    wake.accept(
                                            new ObjectKey(
                                                    content.snapshotNamespace(),
                                                    content.snapshotName()));
                                }));
    }

    /** Whether the mirrors tell the truth; classes are asked for by this. */
    boolean synced() {
        var known = classes;
        if (known == null) {
            known =
                    informers
                            .of(SnapshotApi.resource(SnapshotApi.CLASSES))
                            .handle(InformerEventHandler.onAny(each -> wakeAll()));
            classes = known;
            var claimed =
                    informers.of(PersistentVolumeClaim.class).handle(InformerEventHandler.onAny(this::changed));
        }
        return known.synced() && snapshots.synced() && contents.synced();
    }

    private void wakeAll() {
        snapshots.store().list().forEach(each -> wake.accept(ObjectKey.of(each)));
    }

    /** A snapshot may be taken of the claim, or fill it. */
    private void changed(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        var source = claim.getSpec().getDataSource();
        for (var snapshot : snapshots.store().inNamespace(meta.getNamespace())) {
            if (meta.getName().equals(new VolumeSnapshotView(snapshot).claim())
                    || source != null
                            && source.getName().equals(snapshot.getMetadata().getName())) {
                wake.accept(ObjectKey.of(snapshot));
            }
        }
    }

    @Nullable SnapshotContentView content(ObjectKey key) {
        var found = contents.store().get(key);
        return found == null ? null : new SnapshotContentView(found);
    }

    /** Null if the snapshot is gone. */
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
                isRestored(key),
                name != null && isWanted(snapshot, name),
                now);
    }

    private boolean isRestored(ObjectKey snapshot) {
        return claims.inNamespace(snapshot.requiredNamespace()).stream()
                .filter(claim ->
                        claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase()))
                .map(claim -> claim.getSpec().getDataSource())
                .filter(Objects::nonNull)
                .anyMatch(source ->
                        "VolumeSnapshot".equals(source.getKind())
                                && source.getName().equals(snapshot.name()));
    }

    /** Whether another snapshot is being taken of the claim. */
    private boolean isWanted(VolumeSnapshotView own, String claim) {
        return snapshots.store().inNamespace(own.key().requiredNamespace()).stream()
                .map(VolumeSnapshotView::new)
                .filter(other -> !other.uid().equals(own.uid()))
                .anyMatch(other -> claim.equals(other.claim()) && !other.isReady());
    }
}
