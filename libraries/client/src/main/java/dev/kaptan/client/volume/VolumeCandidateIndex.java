package dev.kaptan.client.volume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Store;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds the candidate PersistentVolumes for a claim through an index, in time proportional to the
 * number of candidates.
 */
public final class VolumeCandidateIndex {
    /** Indexes volumes by their {@code claimRef}, or by class if they have none. */
    private static final String INDEX_NAME = "held-for";

    private final Store<PersistentVolume> volumes;

    public VolumeCandidateIndex(Informer<PersistentVolume> volumes) {
        this.volumes =
                volumes.index(new CacheIndex<>(INDEX_NAME, volume -> List.of(indexKey(volume))))
                        .store();
    }

    private static String indexKey(PersistentVolume volume) {
        var claim = volume.getSpec().getClaimRef();
        return claim == null ? classKey(StorageClasses.of(volume)) : claimKey(ObjectKey.of(claim));
    }

    private static String classKey(String className) {
        return "class " + className;
    }

    private static String claimKey(ObjectKey claim) {
        return "claim " + claim;
    }

    /** Returns the volumes whose {@code claimRef} names the claim. */
    public List<PersistentVolume> reservedFor(ObjectKey claim) {
        return volumes.byIndex(INDEX_NAME, claimKey(claim));
    }

    /** Returns the volumes reserved for the claim and the unreserved volumes of its class. */
    public List<PersistentVolume> of(PersistentVolumeClaim claim) {
        var candidates = new ArrayList<>(reservedFor(ObjectKey.of(claim)));
        var className = Objects.requireNonNullElse(StorageClasses.of(claim), "");
        candidates.addAll(volumes.byIndex(INDEX_NAME, classKey(className)));
        return candidates;
    }
}
