package dev.kaptan.agent.device;

import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.client.device.PodResourceClaimEntry;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodExtendedResourceClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A ResourceClaim that a Pod uses.
 *
 * @param name the name by which containers refer to the claim; null for the claim that backs the
 *     Pod's extended resources (KEP-5004)
 * @param claim the name of the ResourceClaim object
 * @param generated whether the claim was generated for this Pod
 */
record PodClaimReference(@Nullable String name, String claim, boolean generated) {

    /**
     * Returns the ResourceClaims that a Pod uses.
     *
     * @throws PluginDriverException with upstream's message if a claim has not been created yet
     */
    static List<PodClaimReference> of(Pod pod) throws PluginDriverException {
        var uses = new ArrayList<PodClaimReference>();
        for (var entry : PodResourceClaimEntry.of(pod)) {
            if (entry.claim() == null) {
                throw PluginDriverException.of(
                        "pod \"%s/%s\": ResourceClaim not created yet"
                                .formatted(
                                        pod.getMetadata().getNamespace(),
                                        pod.getMetadata().getName()));
            }
            uses.add(new PodClaimReference(entry.name(), entry.claim(), entry.generated()));
        }
        var extended = extended(pod);
        if (extended != null) {
            uses.add(new PodClaimReference(null, extended.getResourceClaimName(), false));
        }
        return uses;
    }

    private static @Nullable PodExtendedResourceClaimStatus extended(Pod pod) {
        return pod.getStatus() == null ? null : pod.getStatus().getExtendedResourceClaimStatus();
    }

    /** Returns the names of this claim's requests that a container uses; "" means all requests. */
    List<String> requests(Pod pod, Container container) {
        if (name == null) {
            return extendedRequests(pod, container);
        }
        var resources = container.getResources();
        return resources == null
                ? List.of()
                : resources.getClaims().stream()
                        .filter(claim -> claim.getName().equals(name))
                        .map(claim -> claim.getRequest() == null ? "" : claim.getRequest())
                        .toList();
    }

    private static List<String> extendedRequests(Pod pod, Container container) {
        var extended = extended(pod);
        Map<String, Quantity> requested =
                container.getResources() == null || container.getResources().getRequests() == null
                        ? Map.of()
                        : container.getResources().getRequests();
        return extended == null
                ? List.of()
                : extended.getRequestMappings().stream()
                        .filter(mapping -> mapping.getContainerName().equals(container.getName()))
                        .filter(mapping -> isRequested(requested.get(mapping.getResourceName())))
                        .map(mapping -> mapping.getRequestName())
                        .toList();
    }

    private static boolean isRequested(@Nullable Quantity quantity) {
        return quantity != null && quantity.getNumericalAmount().compareTo(BigDecimal.ZERO) > 0;
    }
}
