package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.Objects;

/**
 * Finds the claim of a Pod's volume and the PersistentVolume that is bound to it. Both methods
 * throw {@link PodConfigException} if the Pod cannot use them.
 */
record ClaimResolver(PersistentVolumeReader claims) {

    PersistentVolume volume(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        var name = claim.getSpec().getVolumeName();
        if (name == null
                || name.isEmpty()
                || claim.getStatus() == null
                || !"Bound".equals(claim.getStatus().getPhase())) {
            throw unusable(meta.getNamespace(), meta.getName(), "PVC is not bound");
        }
        var volume = claims.volume(name);
        if (volume == null) {
            throw unusable(
                    meta.getNamespace(),
                    meta.getName(),
                    "failed to fetch PV %1$s from API server: persistentvolumes \"%1$s\" not found"
                            .formatted(name));
        }
        var holder = volume.getSpec().getClaimRef();
        if (holder == null || !Objects.equals(holder.getUid(), meta.getUid())) {
            throw unusable(
                    meta.getNamespace(),
                    meta.getName(),
                    "PV %s is bound to a different claim".formatted(name));
        }
        return volume;
    }

    PersistentVolumeClaim claim(Pod user, Volume volume) {
        var pod = user.getMetadata();
        var name = Objects.requireNonNull(PodVolumeClaims.name(user, volume));
        var claim = claims.claim(pod.getNamespace(), name);
        if (claim == null) {
            throw unusable(
                    pod.getNamespace(),
                    name,
                    "failed to fetch PVC from API server: persistentvolumeclaims \"%s\" not found"
                            .formatted(name));
        }
        // The finalizer keeps the claim for as long as this Pod exists.
        if (OwnerReferences.isTerminating(claim)
                && !claim.getFinalizers().contains("kubernetes.io/pvc-protection")) {
            throw unusable(pod.getNamespace(), name, "PVC is being deleted");
        }
        if (volume.getEphemeral() != null
                && claim.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> pod.getUid().equals(owner.getUid()))) {
            throw PodConfigException.of(
                    "PVC %s/%s was not created for pod %s/%s (pod is not owner)"
                            .formatted(
                                    pod.getNamespace(), name, pod.getNamespace(), pod.getName()));
        }
        return claim;
    }

    private static PodConfigException unusable(String namespace, String claim, String why) {
        return PodConfigException.of(
                "error processing PVC %s/%s: %s".formatted(namespace, claim, why));
    }
}
