package dev.kaptan.scheduler.model;

import java.util.List;

/**
 * A Pod's affinity terms, anti-affinity terms and topology spread constraints.
 *
 * @param requiredAffinity the required affinity terms, all of which must match
 * @param requiredAntiAffinity the required anti-affinity terms, none of which may match
 * @param preferred the preferred affinity and anti-affinity terms
 * @param spread the topology spread constraints
 */
public record PodAffinityTerms(
        List<AffinityTerm> requiredAffinity,
        List<AffinityTerm> requiredAntiAffinity,
        List<AffinityTerm.Weighted> preferred,
        List<SpreadConstraint> spread) {

    public static final PodAffinityTerms NONE =
            new PodAffinityTerms(List.of(), List.of(), List.of(), List.of());

    public PodAffinityTerms {
        requiredAffinity = List.copyOf(requiredAffinity);
        requiredAntiAffinity = List.copyOf(requiredAntiAffinity);
        preferred = List.copyOf(preferred);
        spread = List.copyOf(spread);
    }

    /** Returns whether the terms affect Pods that are scheduled later. */
    public boolean affectsOtherPods() {
        return !requiredAffinity.isEmpty()
                || !requiredAntiAffinity.isEmpty()
                || !preferred.isEmpty();
    }
}
