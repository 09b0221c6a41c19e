package dev.kaptan.scheduler.model;

import dev.kaptan.client.device.PodResourceClaimEntry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * Where a Pod may and would rather go.
 *
 * @param requiredTerms one of them must match; null where the Pod requires nothing
 * @param claims whose volumes must be where it runs
 * @param devices ResourceClaims whose devices must be there, too
 */
public record SchedulingConstraints(
        Map<String, String> nodeSelector,
        @Nullable List<NodeTerm> requiredTerms,
        List<NodeTerm.Preferred> preferredTerms,
        List<Toleration> tolerations,
        PodAffinityTerms neighbours,
        List<VolumeClaimReference> claims,
        List<PodResourceClaimEntry> devices) {

    public static final SchedulingConstraints NONE =
            new SchedulingConstraints(Map.of(), null, List.of(), List.of(), PodAffinityTerms.ANY);

    public SchedulingConstraints {
        nodeSelector = Map.copyOf(nodeSelector);
        requiredTerms = requiredTerms == null ? null : List.copyOf(requiredTerms);
        preferredTerms = List.copyOf(preferredTerms);
        tolerations = List.copyOf(tolerations);
        claims = List.copyOf(claims);
        devices = List.copyOf(devices);
    }

    /** Of a Pod without devices. */
    public SchedulingConstraints(
            Map<String, String> nodeSelector,
            @Nullable List<NodeTerm> requiredTerms,
            List<NodeTerm.Preferred> preferredTerms,
            List<Toleration> tolerations,
            PodAffinityTerms neighbours,
            List<VolumeClaimReference> claims) {
        this(
                nodeSelector,
                requiredTerms,
                preferredTerms,
                tolerations,
                neighbours,
                claims,
                List.of());
    }

    /** Of a Pod without claims and devices. */
    public SchedulingConstraints(
            Map<String, String> nodeSelector,
            @Nullable List<NodeTerm> requiredTerms,
            List<NodeTerm.Preferred> preferredTerms,
            List<Toleration> tolerations,
            PodAffinityTerms neighbours) {
        this(nodeSelector, requiredTerms, preferredTerms, tolerations, neighbours, List.of());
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
