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
 * @param name of the entry, by which containers refer to it
 * @param claim name of the ResourceClaim; null while none has been made for the Pod
 * @param generated whether the claim is made from a template, for this Pod alone
 */
public record PodResourceClaimEntry(String name, @Nullable String claim, boolean generated) {

    /** Those of a Pod, without entries whose status says that they need no claim. */
    public static List<PodResourceClaimEntry> of(Pod pod) {
        var entries = new ArrayList<PodResourceClaimEntry>();
        for (PodResourceClaim stated : pod.getSpec().getResourceClaims()) {
            if (stated.getResourceClaimName() != null) {
                entries.add(new PodResourceClaimEntry(stated.getName(), stated.getResourceClaimName(), false));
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
