package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.volume.VolumeCandidates;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Claims, volumes and classes, found by indexes: a look costs by what belongs together only. */
final class VolumeBindingLister {
    /** Claims without a volume by their class. */
    private static final String WANTS = "wanted-class";

    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeCandidates candidates;
    private final Store<StorageClass> classes;
    private final Store<Pod> pods;

    VolumeBindingLister(SharedInformers informers) {
        claims =
                informers
                        .of(PersistentVolumeClaim.class)
                        .index(new CacheIndex<>(WANTS, VolumeBindingLister::wants))
                        .store();
        volumes = informers.of(PersistentVolume.class).store();
        candidates = new VolumeCandidates(informers.of(PersistentVolume.class));
        classes = informers.of(StorageClass.class).store();
        pods = informers.of(Pod.class).index(PodVolumeClaims.index()).store();
    }

    private static List<String> wants(PersistentVolumeClaim claim) {
        return PvcBindingPlanner.phase(claim).equals("Bound") ? List.of() : List.of(className(claim));
    }

    /** "" for none: the default class, once there is one, or volumes without a class. */
    private static String className(PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(StorageClasses.of(claim), "");
    }

    @Nullable PersistentVolumeClaim claim(ObjectKey key) {
        return claims.get(key);
    }

    @Nullable PersistentVolume volume(ObjectKey key) {
        return volumes.get(key);
    }

    /** What the plan of a claim depends on. */
    PvcBindingState of(PersistentVolumeClaim claim) {
        var className = className(claim);
        var name = claim.getSpec().getVolumeName();
        return new PvcBindingState(
                claim,
                className.isEmpty() ? null : classes.get(null, className),
                StorageClasses.standard(classes.list()),
                name == null || name.isEmpty() ? null : volumes.get(null, name),
                candidates.of(claim),
                waitingPods(ObjectKey.of(claim)));
    }

    private List<String> waitingPods(ObjectKey claim) {
        return pods.by(PodVolumeClaims.INDEX, claim.toString()).stream()
                .filter(pod ->
                        pod.getSpec().getNodeName() == null
                                || pod.getSpec().getNodeName().isEmpty())
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    /** The volumes whose {@code claimRef} names the claim. */
    List<PersistentVolume> heldFor(ObjectKey claim) {
        return candidates.heldFor(claim);
    }

    /** The claims without a volume that may get one of that class. */
    List<PersistentVolumeClaim> waitingFor(String className) {
        return claims.by(WANTS, className);
    }
}
