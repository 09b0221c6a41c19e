package dev.kaptan.controller.aggregation;

import dev.kaptan.client.meta.LabelSelectors;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;

/** Computes the rules of an aggregated ClusterRole. Has no side effects. */
final class AggregatedRulesCalculator {
    private AggregatedRulesCalculator() {}

    /**
     * Returns the rules to write, or null if the role already has them or is not aggregated.
     *
     * @param all every ClusterRole, including the aggregated one
     */
    static @Nullable List<PolicyRule> of(ClusterRole role, Collection<ClusterRole> all) {
        if (role.getAggregationRule() == null) {
            return null;
        }
        var name = role.getMetadata().getName();
        var others =
                all.stream()
                        .filter(other -> !other.getMetadata().getName().equals(name))
                        .sorted(Comparator.comparing(other -> other.getMetadata().getName()))
                        .toList();
        var rules = new LinkedHashSet<PolicyRule>();
        for (var selector : role.getAggregationRule().getClusterRoleSelectors()) {
            others.stream()
                    .filter(other ->
                            LabelSelectors.matches(selector, other.getMetadata().getLabels()))
                    .forEach(other -> rules.addAll(other.getRules()));
        }
        var desired = List.copyOf(rules);
        return desired.equals(role.getRules()) ? null : desired;
    }
}
