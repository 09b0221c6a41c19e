package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.model.selector.LabelSelector;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes the rules of <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles">aggregated
 * ClusterRoles</a>: those of the ClusterRoles that they select, in the order of selectors and
 * names.
 */
final class ClusterRoleAggregation {

    private final List<RbacRole> byName;

    ClusterRoleAggregation(Collection<RbacRole> clusterRoles) {
        byName = clusterRoles.stream().sorted(Comparator.comparing(RbacRole::name)).toList();
    }

    /** Returns a ClusterRole's effective rules, which are its own unless it is aggregated. */
    List<PolicyRule> rules(RbacRole role) {
        var rules = new LinkedHashSet<PolicyRule>();
        collect(role, rules, new HashSet<>());
        return List.copyOf(rules);
    }

    /** Collects a role's rules recursively, because aggregation can be nested. */
    private void collect(RbacRole role, Set<PolicyRule> rules, Set<String> seen) {
        if (!seen.add(role.name())) {
            return;
        }
        if (!role.aggregated()) {
            rules.addAll(role.rules());
            return;
        }
        for (LabelSelector selector : role.selectors()) {
            for (RbacRole other : byName) {
                if (selector.matches(other.labels())) {
                    collect(other, rules, seen);
                }
            }
        }
    }
}
