package dev.kaptan.api.engine.rbac;

import dev.kaptan.api.model.selector.LabelSelector;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The rules of <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles">aggregated
 * ClusterRoles</a>: those of the ClusterRoles that they select, in the order of selectors and
 * names.
 */
final class Aggregation {

    private final List<Role> byName;

    Aggregation(Collection<Role> clusterRoles) {
        byName = clusterRoles.stream().sorted(Comparator.comparing(Role::name)).toList();
    }

    /** What a ClusterRole allows; its own rules where it aggregates none. */
    List<PolicyRule> rules(Role role) {
        var rules = new LinkedHashSet<PolicyRule>();
        collect(role, rules, new HashSet<>());
        return List.copyOf(rules);
    }

    /** Aggregated roles may select each other: admin has edit, which has view. */
    private void collect(Role role, Set<PolicyRule> rules, Set<String> seen) {
        if (!seen.add(role.name())) {
            return;
        }
        if (!role.aggregated()) {
            rules.addAll(role.rules());
            return;
        }
        for (LabelSelector selector : role.selectors()) {
            for (Role other : byName) {
                if (selector.matches(other.labels())) {
                    collect(other, rules, seen);
                }
            }
        }
    }
}
