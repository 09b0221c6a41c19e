package dev.kaptan.scheduler.volume;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.volume.VolumeCandidateIndex;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.VolumeClaimReference;
import dev.kaptan.scheduler.reader.NodeAffinityReader;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves PersistentVolumeClaims, PersistentVolumes and StorageClasses from informer caches. */
public final class InformerVolumeLookup implements VolumeLookup {
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeCandidateIndex candidates;
    private final Store<StorageClass> classes;
    private final StorageCapacityLookup capacity;

    /** Registers the required informers. Call this before the informers start. */
    public InformerVolumeLookup(SharedInformers informers) {
        claims = informers.of(PersistentVolumeClaim.class).store();
        classes = informers.of(StorageClass.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        candidates = new VolumeCandidateIndex(informers.of(PersistentVolume.class));
        capacity = new StorageCapacityLookup(informers);
    }

    @Override
    public VolumeRequirements of(CachedPod pod) {
        var reachedFrom = new ArrayList<List<ParsedNodeSelectorTerm>>();
        var zones = new ArrayList<VolumeZone>();
        var delayed = new ArrayList<DelayedBindingClaim>();
        for (var use : pod.rules().claims()) {
            var claim = claims.get(pod.id().namespace(), use.name());
            @Nullable String rejection = rejection(pod, use, claim);
            if (claim == null || rejection != null) {
                return VolumeRequirements.rejected(String.valueOf(rejection));
            }
            if (isBound(claim)) {
                var volume = volumes.get(null, claim.getSpec().getVolumeName());
                if (volume == null) {
                    return VolumeRequirements.rejected(
                            "persistentvolume \"%s\" not found"
                                    .formatted(claim.getSpec().getVolumeName()));
                }
                zones.addAll(VolumeZone.of(volume));
                var terms = NodeAffinityReader.terms(volume.getSpec().getNodeAffinity());
                if (terms != null) {
                    reachedFrom.add(terms);
                }
            } else {
                var late = delayed(claim);
                if (late == null) {
                    return VolumeRequirements.rejected(
                            "pod has unbound immediate PersistentVolumeClaims");
                }
                delayed.add(late);
            }
        }
        return new VolumeRequirements(null, reachedFrom, zones, delayed);
    }

    @Override
    public Set<String> exclusiveClaims(CachedPod pod) {
        return pod.rules().claims().stream()
                .map(VolumeClaimReference::name)
                .filter(name -> {
                    var claim = claims.get(pod.id().namespace(), name);
                    return claim != null
                            && claim.getSpec().getAccessModes().contains("ReadWriteOncePod");
                })
                .collect(Collectors.toSet());
    }

    private static @Nullable String rejection(
            CachedPod pod, VolumeClaimReference use, @Nullable PersistentVolumeClaim claim) {
        if (claim == null) {
            return use.ephemeral()
                    ? "waiting for ephemeral volume controller to create the persistentvolumeclaim \"%s\""
                            .formatted(use.name())
                    : "persistentvolumeclaim \"%s\" not found".formatted(use.name());
        }
        if (isLost(claim)) {
            return "persistentvolumeclaim \"%s\" bound to non-existent persistentvolume \"%s\""
                    .formatted(use.name(), claim.getSpec().getVolumeName());
        }
        if (OwnerReferences.isTerminating(claim)) {
            return "persistentvolumeclaim \"%s\" is being deleted".formatted(use.name());
        }
        if (use.ephemeral()
                && claim.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> pod.uid().equals(owner.getUid()))) {
            return "PVC %s/%s was not created for pod %s (pod is not owner)"
                    .formatted(pod.id().namespace(), use.name(), pod.id());
        }
        return null;
    }

    private static boolean isLost(PersistentVolumeClaim claim) {
        return claim.getStatus() != null && "Lost".equals(claim.getStatus().getPhase());
    }

    private static boolean isBound(PersistentVolumeClaim claim) {
        return hasVolume(claim)
                && StorageClasses.annotation(claim, StorageAnnotations.BIND_COMPLETED) != null;
    }

    private static boolean hasVolume(PersistentVolumeClaim claim) {
        var volume = claim.getSpec().getVolumeName();
        return volume != null && !volume.isEmpty();
    }

    /**
     * Returns the claim with its candidate volumes if it is unbound and uses {@code
     * WaitForFirstConsumer}, otherwise null.
     */
    private @Nullable DelayedBindingClaim delayed(PersistentVolumeClaim claim) {
        var name = StorageClasses.of(claim);
        var storageClass = name == null || name.isEmpty() ? null : classes.get(null, name);
        if (storageClass == null
                || !StorageClasses.delaysBinding(storageClass)
                || hasVolume(claim)) {
            return null;
        }
        return new DelayedBindingClaim(
                claim, storageClass, candidates.of(claim), capacity.of(claim, storageClass));
    }
}
