package dev.kaptan.client.device;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An entry of a Pod's {@code spec.resourceClaims}.
 *
 * @param name the name by which containers refer to the entry
 * @param claim the name of the ResourceClaim; null until one has been created for the Pod
 * @param generated whether the claim is generated from a template for this Pod
 */
public record PodResourceClaimEntry(String name, @Nullable String claim, boolean generated) {

    /** Returns the entries of a Pod, except those whose status says that no claim is needed. */
    public static List<PodResourceClaimEntry> of(Pod pod) {
        var entries = new ArrayList<PodResourceClaimEntry>();
        for (PodResourceClaim stated : pod.getSpec().getResourceClaims()) {
            if (stated.getResourceClaimName() != null) {
                entries.add(
                        new PodResourceClaimEntry(
                                stated.getName(), stated.getResourceClaimName(), false));
                continue;
            }
            PodResourceClaimStatus status = status(pod, stated.getName());
            if (status == null || status.getResourceClaimName() != null) {
                String claim = status == null ? null : status.getResourceClaimName();
                entries.add(new PodResourceClaimEntry(stated.getName(), claim, true));
            }
        }
        return List.copyOf(entries);
    }

    /**
     * Returns the name of the claim that backs the Pod's extended resources (KEP-5004), or null.
     */
    public static @Nullable String extendedResourceClaim(Pod pod) {
        var status =
                pod.getStatus() == null ? null : pod.getStatus().getExtendedResourceClaimStatus();
        return status == null ? null : status.getResourceClaimName();
    }

    private static @Nullable PodResourceClaimStatus status(Pod pod, String entry) {
        if (pod.getStatus() == null) {
            return null;
        }
        return pod.getStatus().getResourceClaimStatuses().stream()
                .filter(status -> Objects.equals(entry, status.getName()))
                .findFirst()
                .orElse(null);
    }
}
