package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.config.DefaultSpreadConstraint;
import dev.kaptan.scheduler.framework.DefaultSelectorLookup;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.ParsedLabelSelector;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.model.SpreadConstraint;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Applies a profile's default topology spread constraints to Pods that define none. Skips Pods that
 * belong to no Service or controller.
 */
public final class SpreadConstraintDefaulter implements UnaryOperator<CachedPod> {
    private final List<DefaultSpreadConstraint> constraints;
    private final DefaultSelectorLookup lookup;

    public SpreadConstraintDefaulter(
            List<DefaultSpreadConstraint> constraints, DefaultSelectorLookup lookup) {
        this.constraints = List.copyOf(constraints);
        this.lookup = lookup;
    }

    @Override
    public CachedPod apply(CachedPod pod) {
        if (!pod.rules().podAffinity().spread().isEmpty()) {
            return pod;
        }
        var siblings = new ParsedLabelSelector(lookup.of(pod));
        if (siblings.requirements().isEmpty()) {
            return pod;
        }
        var spread = constraints.stream().map(each -> constraint(each, siblings)).toList();
        return pod.with(with(pod.rules(), spread));
    }

    private static SpreadConstraint constraint(
            DefaultSpreadConstraint each, ParsedLabelSelector siblings) {
        return new SpreadConstraint(
                each.maxSkew(), each.topologyKey(), each.required(), siblings, 1, true, false);
    }

    private static SchedulingConstraints with(
            SchedulingConstraints rules, List<SpreadConstraint> spread) {
        PodAffinityTerms own = rules.podAffinity();
        return new SchedulingConstraints(
                rules.nodeSelector(),
                rules.requiredTerms(),
                rules.preferredTerms(),
                rules.tolerations(),
                new PodAffinityTerms(
                        own.requiredAffinity(),
                        own.requiredAntiAffinity(),
                        own.preferred(),
                        spread),
                rules.claims(),
                rules.devices(),
                rules.requiredFeatures());
    }
}
