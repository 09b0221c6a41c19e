package dev.kaptan.client.volume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.Store;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The volumes that a claim may get, found by an index: a look costs by their number only. */
public final class VolumeCandidates {
    /** Volumes by the claim that they are held for, or by their class if by none. */
    private static final String FOR = "held-for";

    private final Store<PersistentVolume> volumes;

    public VolumeCandidates(Informer<PersistentVolume> volumes) {
        this.volumes = volumes.index(new CacheIndex<>(FOR, volume -> List.of(holder(volume)))).store();
    }

    private static String holder(PersistentVolume volume) {
        var claim = volume.getSpec().getClaimRef();
        return claim == null ? unheld(StorageClasses.of(volume)) : held(ObjectKey.of(claim));
    }

    private static String unheld(String className) {
        return "class " + className;
    }

    private static String held(ObjectKey claim) {
        return "claim " + claim;
    }

    /** The volumes whose {@code claimRef} names the claim. */
    public List<PersistentVolume> heldFor(ObjectKey claim) {
        return volumes.by(FOR, held(claim));
    }

    /** Those, and the volumes of the claim's class that nobody has. */
    public List<PersistentVolume> of(PersistentVolumeClaim claim) {
        var candidates = new ArrayList<>(heldFor(ObjectKey.of(claim)));
        var className = Objects.requireNonNullElse(StorageClasses.of(claim), "");
        candidates.addAll(volumes.by(FOR, unheld(className)));
        return candidates;
    }
}
