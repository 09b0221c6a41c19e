package dev.kaptan.scheduler.model;

import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.helpers.selector.Toleration;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A Pod's required and preferred scheduling constraints.
 *
 * @param requiredTerms the required node affinity terms, one of which must match; null if there are
 *     none
 * @param claims the PersistentVolumeClaims whose volumes the Node must reach
 * @param devices the ResourceClaims whose devices the Node must reach
 * @param requiredFeatures the features that the Node must declare
 */
public record SchedulingConstraints(
        Map<String, String> nodeSelector,
        @Nullable List<ParsedNodeSelectorTerm> requiredTerms,
        List<ParsedNodeSelectorTerm.Preferred> preferredTerms,
        List<Toleration> tolerations,
        PodAffinityTerms podAffinity,
        List<VolumeClaimReference> claims,
        List<PodResourceClaimEntry> devices,
        Set<String> requiredFeatures) {

    public static final SchedulingConstraints NONE =
            new SchedulingConstraints(Map.of(), null, List.of(), List.of(), PodAffinityTerms.NONE);

    public SchedulingConstraints {
        nodeSelector = Map.copyOf(nodeSelector);
        requiredTerms = requiredTerms == null ? null : List.copyOf(requiredTerms);
        preferredTerms = List.copyOf(preferredTerms);
        tolerations = List.copyOf(tolerations);
        claims = List.copyOf(claims);
        devices = List.copyOf(devices);
        requiredFeatures = Set.copyOf(requiredFeatures);
    }

    /** Creates the constraints of a Pod without ResourceClaims. */
    public SchedulingConstraints(
            Map<String, String> nodeSelector,
            @Nullable List<ParsedNodeSelectorTerm> requiredTerms,
            List<ParsedNodeSelectorTerm.Preferred> preferredTerms,
            List<Toleration> tolerations,
            PodAffinityTerms podAffinity,
            List<VolumeClaimReference> claims) {
        this(
                nodeSelector,
                requiredTerms,
                preferredTerms,
                tolerations,
                podAffinity,
                claims,
                List.of(),
                Set.of());
    }

    /** Creates the constraints of a Pod without PersistentVolumeClaims and ResourceClaims. */
    public SchedulingConstraints(
            Map<String, String> nodeSelector,
            @Nullable List<ParsedNodeSelectorTerm> requiredTerms,
            List<ParsedNodeSelectorTerm.Preferred> preferredTerms,
            List<Toleration> tolerations,
            PodAffinityTerms podAffinity) {
        this(nodeSelector, requiredTerms, preferredTerms, tolerations, podAffinity, List.of());
    }

    public boolean tolerates(Taint taint) {
        for (Toleration toleration : tolerations) {
            if (toleration.tolerates(taint)) {
                return true;
            }
        }
        return false;
    }
}
