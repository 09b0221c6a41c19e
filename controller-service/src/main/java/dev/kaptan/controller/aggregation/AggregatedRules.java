package dev.kaptan.controller.aggregation;

import dev.kaptan.client.meta.LabelSelectors;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;

/** What an aggregated ClusterRole adds up to. Pure. */
final class AggregatedRules {
    private AggregatedRules() {}

    /**
     * The rules to write, or null where the role has them or aggregates nothing.
     *
     * @param all every ClusterRole, the aggregated one included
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
                    .filter(other -> LabelSelectors.matches(selector, other.getMetadata().getLabels()))
                    .forEach(other -> rules.addAll(other.getRules()));
        }
        var wanted = List.copyOf(rules);
        return wanted.equals(role.getRules()) ? null : wanted;
    }
}
