package dev.kaptan.controller.volumeprotection;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Computes the protection finalizers that a claim or volume should have. Has no side effects. */
final class ProtectionFinalizers {
    static final String PVC_PROTECTION = "kubernetes.io/pvc-protection";
    static final String PV_PROTECTION = "kubernetes.io/pv-protection";

    private ProtectionFinalizers() {}

    /** Returns whether an object is terminating and still has its protection finalizer. */
    static boolean isDeletionCandidate(HasMetadata object, String finalizer) {
        return OwnerReferences.isTerminating(object)
                && object.getMetadata().getFinalizers().contains(finalizer);
    }

    /** Returns the desired finalizers, or null if they are up to date. */
    static @Nullable List<String> desiredFinalizers(
            HasMetadata object, String finalizer, boolean used) {
        var finalizers = new ArrayList<>(object.getMetadata().getFinalizers());
        // Finalizers cannot be added to a terminating object.
        boolean changes =
                OwnerReferences.isTerminating(object)
                        ? !used && finalizers.remove(finalizer)
                        : !finalizers.contains(finalizer) && finalizers.add(finalizer);
        return changes ? finalizers : null;
    }

    /**
     * Returns whether a scheduled Pod uses the claim. Unscheduled Pods are ignored, because they
     * cannot start with a terminating claim.
     */
    static boolean isUsed(PersistentVolumeClaim claim, Collection<Pod> pods) {
        return pods.stream()
                .filter(pod ->
                        pod.getSpec().getNodeName() != null
                                && !pod.getSpec().getNodeName().isEmpty())
                .anyMatch(pod -> PodVolumeClaims.of(pod).contains(claim.getMetadata().getName()));
    }

    static boolean isUsed(PersistentVolume volume) {
        return volume.getStatus() != null && "Bound".equals(volume.getStatus().getPhase());
    }
}
