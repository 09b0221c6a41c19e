package dev.kaptan.controller.volumeprotection;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Computes and writes the protection finalizers that an object should have. */
final class ProtectionFinalizers {
    static final String PVC_PROTECTION = "kubernetes.io/pvc-protection";
    static final String PV_PROTECTION = "kubernetes.io/pv-protection";

    static final String VAC_PROTECTION = "kubernetes.io/vac-protection";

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

    /** Writes the desired finalizers, unless the object has changed since it was cached. */
    static void update(
            DynamicClient client, HasMetadata object, String finalizer, boolean used, String path)
            throws InterruptedException {
        var desired = desiredFinalizers(object, finalizer, used);
        if (desired != null) {
            var version = object.getMetadata().getResourceVersion();
            var metadata = Map.of("resourceVersion", version, "finalizers", desired);
            client.update(path, "", client.json(Map.of("metadata", metadata)));
        }
    }
}
