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

/** Which finalizers a claim or volume should have. Pure. */
final class ProtectionFinalizers {
    static final String OF_CLAIMS = "kubernetes.io/pvc-protection";
    static final String OF_VOLUMES = "kubernetes.io/pv-protection";

    private ProtectionFinalizers() {}

    /** Whether an object that is to be deleted still waits for its protection to end. */
    static boolean holds(HasMetadata object, String finalizer) {
        return OwnerReferences.terminating(object)
                && object.getMetadata().getFinalizers().contains(finalizer);
    }

    /** The finalizers as they should be, or null if they are so. */
    static @Nullable List<String> wanted(HasMetadata object, String finalizer, boolean used) {
        var finalizers = new ArrayList<>(object.getMetadata().getFinalizers());
        // An object that is being deleted takes no new finalizers.
        boolean changes =
                OwnerReferences.terminating(object)
                        ? !used && finalizers.remove(finalizer)
                        : !finalizers.contains(finalizer) && finalizers.add(finalizer);
        return changes ? finalizers : null;
    }

    /** A Pod that no Node has yet starts with no claim that is being deleted: it does not count. */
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
