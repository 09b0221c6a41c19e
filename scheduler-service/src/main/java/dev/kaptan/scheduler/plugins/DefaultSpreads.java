package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.config.DefaultSpread;
import dev.kaptan.scheduler.framework.SiblingLookup;
import dev.kaptan.scheduler.model.Neighbours;
import dev.kaptan.scheduler.model.PlacementRules;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.PodSelector;
import dev.kaptan.scheduler.model.SpreadConstraint;

import java.util.List;
import java.util.function.UnaryOperator;

/** Gives a profile's default constraints to Pods that have siblings and none of their own. */
public final class DefaultSpreads implements UnaryOperator<PodInfo> {
    private final List<DefaultSpread> constraints;
    private final SiblingLookup lookup;

    public DefaultSpreads(List<DefaultSpread> constraints, SiblingLookup lookup) {
        this.constraints = List.copyOf(constraints);
        this.lookup = lookup;
    }

    @Override
    public PodInfo apply(PodInfo pod) {
        if (!pod.rules().neighbours().spread().isEmpty()) {
            return pod;
        }
        var siblings = new PodSelector(lookup.of(pod));
        if (siblings.requirements().isEmpty()) {
            return pod;
        }
        var spread = constraints.stream().map(each -> constraint(each, siblings)).toList();
        return pod.with(with(pod.rules(), spread));
    }

    private static SpreadConstraint constraint(DefaultSpread each, PodSelector siblings) {
        return new SpreadConstraint(
                each.maxSkew(), each.topologyKey(), each.required(), siblings, 1, true, false);
    }

    private static PlacementRules with(PlacementRules rules, List<SpreadConstraint> spread) {
        Neighbours own = rules.neighbours();
        return new PlacementRules(
                rules.nodeSelector(),
                rules.requiredTerms(),
                rules.preferredTerms(),
                rules.tolerations(),
                new Neighbours(own.near(), own.apart(), own.preferred(), spread),
                rules.claims(),
                rules.devices());
    }
}
