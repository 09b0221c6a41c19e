package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.volume.VolumeCandidateIndex;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * Looks up claims, volumes and StorageClasses in indexed informer caches, so that a sync reads only
 * related objects.
 */
final class VolumeBindingLister {
    /** Indexes unbound claims by their StorageClass. */
    private static final String UNBOUND_BY_CLASS = "wanted-class";

    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeCandidateIndex candidates;
    private final Store<StorageClass> classes;
    private final Store<Pod> pods;

    VolumeBindingLister(SharedInformers informers) {
        claims =
                informers
                        .of(PersistentVolumeClaim.class)
                        .index(
                                new CacheIndex<>(
                                        UNBOUND_BY_CLASS, VolumeBindingLister::unboundIndexKeys))
                        .store();
        volumes = informers.of(PersistentVolume.class).store();
        candidates = new VolumeCandidateIndex(informers.of(PersistentVolume.class));
        classes = informers.of(StorageClass.class).store();
        pods = informers.of(Pod.class).index(PodVolumeClaims.index()).store();
    }

    private static List<String> unboundIndexKeys(PersistentVolumeClaim claim) {
        return PvcBindingPlanner.phase(claim).equals("Bound")
                ? List.of()
                : List.of(className(claim));
    }

    /** Returns the claim's StorageClass name, or an empty string if it has none. */
    private static String className(PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(StorageClasses.of(claim), "");
    }

    @Nullable PersistentVolumeClaim claim(ObjectKey key) {
        return claims.get(key);
    }

    @Nullable PersistentVolume volume(ObjectKey key) {
        return volumes.get(key);
    }

    /** Collects the inputs for planning a claim's binding. */
    PvcBindingState of(PersistentVolumeClaim claim) {
        var className = className(claim);
        var name = claim.getSpec().getVolumeName();
        return new PvcBindingState(
                claim,
                className.isEmpty() ? null : classes.get(null, className),
                StorageClasses.defaultClass(classes.list()),
                name == null || name.isEmpty() ? null : volumes.get(null, name),
                candidates.of(claim),
                waitingPods(ObjectKey.of(claim)));
    }

    private List<String> waitingPods(ObjectKey claim) {
        return pods.byIndex(PodVolumeClaims.INDEX, claim.toString()).stream()
                .filter(pod ->
                        pod.getSpec().getNodeName() == null
                                || pod.getSpec().getNodeName().isEmpty())
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    /** Returns the volumes whose {@code claimRef} names the claim. */
    List<PersistentVolume> reservedFor(ObjectKey claim) {
        return candidates.reservedFor(claim);
    }

    /** Returns the unbound claims that request this StorageClass. */
    List<PersistentVolumeClaim> waitingFor(String className) {
        return claims.byIndex(UNBOUND_BY_CLASS, className);
    }
}
