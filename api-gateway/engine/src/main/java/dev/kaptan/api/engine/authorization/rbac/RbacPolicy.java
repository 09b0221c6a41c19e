package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.authorization.rbac.RbacBinding.RbacSubject;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An immutable snapshot of all roles and bindings, indexed by subject. */
final class RbacPolicy {

    private record BindingIndexKey(String namespace, RbacSubject subject) {}

    /** A binding that applies to a user, and the subject that matched. */
    private record Grant(RbacBinding binding, RbacSubject subject) {}

    /**
     * A user's permissions in a namespace.
     *
     * @param missingRoles the errors for bindings to roles that do not exist
     */
    record EffectiveRules(Set<PolicyRule> rules, List<String> missingRoles) {}

    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    private final ClusterRoleAggregation aggregation;
    private final Map<String, RbacRole> clusterRoles = new HashMap<>();

    /** The effective rules by ClusterRole name, aggregated on first use. */
    private final Map<String, List<PolicyRule>> clusterRules = new ConcurrentHashMap<>();

    private final Map<String, List<PolicyRule>> roles = new HashMap<>();
    private final Map<BindingIndexKey, List<RbacBinding>> bindings = new HashMap<>();

    RbacPolicy(
            Collection<RbacRole> clusterRoles,
            Collection<RbacRole> roles,
            Collection<RbacBinding> bindings) {
        this.aggregation = new ClusterRoleAggregation(clusterRoles);
        clusterRoles.forEach(role -> this.clusterRoles.put(role.name(), role));
        roles.forEach(role -> this.roles.put(role.namespace() + "/" + role.name(), role.rules()));
        for (RbacBinding binding : bindings) {
            for (RbacSubject subject : binding.subjects()) {
                this.bindings
                        .computeIfAbsent(
                                new BindingIndexKey(binding.namespace(), subject),
                                key -> new ArrayList<>())
                        .add(binding);
            }
        }
    }

    Decision decide(User user, RequestInfo request) {
        var missing = new ArrayList<String>();
        for (Grant grant : grants(user, request.namespace())) {
            List<PolicyRule> rules = rules(grant.binding());
            if (rules == null) {
                missing.add(grant.binding().missingRole());
            } else if (rules.stream().anyMatch(rule -> rule.allows(request))) {
                return new Decision.Allowed(grant.binding().reason(grant.subject()));
            }
        }
        return new Decision.NoOpinion(missing.isEmpty() ? "" : "RBAC: " + joined(missing));
    }

    /** Joins the messages like Go's aggregate errors. */
    private static String joined(List<String> errors) {
        return errors.size() == 1 ? errors.getFirst() : "[" + String.join(", ", errors) + "]";
    }

    EffectiveRules held(User user, String namespace) {
        var rules = new LinkedHashSet<PolicyRule>();
        var missing = new ArrayList<String>();
        for (Grant grant : grants(user, namespace)) {
            List<PolicyRule> granted = rules(grant.binding());
            if (granted == null) {
                missing.add(grant.binding().missingRole());
            } else {
                rules.addAll(granted);
            }
        }
        return new EffectiveRules(rules, missing);
    }

    private List<Grant> grants(User user, String namespace) {
        var subjects = subjects(user);
        var grants = new ArrayList<Grant>();
        collect("", subjects, grants);
        if (!namespace.isEmpty()) {
            collect(namespace, subjects, grants);
        }
        return grants;
    }

    private void collect(String namespace, List<RbacSubject> subjects, List<Grant> grants) {
        for (RbacSubject subject : subjects) {
            for (RbacBinding binding :
                    bindings.getOrDefault(new BindingIndexKey(namespace, subject), List.of())) {
                grants.add(new Grant(binding, subject));
            }
        }
    }

    /** Returns all of a user's roles, sorted by binding namespace and name. */
    List<GrantedRole> allRolesOf(User user) {
        var subjects = subjects(user);
        var effectiveRules = new ArrayList<GrantedRole>();
        bindings.forEach((indexKey, all) -> {
            if (subjects.contains(indexKey.subject())) {
                all.forEach(each -> effectiveRules.add(held(each, indexKey.subject())));
            }
        });
        effectiveRules.sort(
                Comparator.comparing(GrantedRole::namespace).thenComparing(GrantedRole::binding));
        return effectiveRules;
    }

    private GrantedRole held(RbacBinding binding, RbacSubject subject) {
        List<PolicyRule> rules = rules(binding);
        return new GrantedRole(
                binding.namespace(),
                binding.name(),
                subject.text(),
                binding.roleKind(),
                binding.roleName(),
                rules != null,
                rules == null ? List.of() : rules);
    }

    /** Returns the roles that allow a request, least permissive first. */
    List<CandidateRole> allowing(RequestInfo request) {
        var found = new ArrayList<CandidateRole>();
        clusterRoles
                .values()
                .forEach(role -> addIfAllows("", role.name(), rules(role), request, found));
        String place = request.namespace() + "/";
        roles.forEach((key, rules) -> {
            if (place.length() > 1 && key.startsWith(place)) {
                String name = key.substring(place.length());
                addIfAllows(request.namespace(), name, rules, request, found);
            }
        });
        found.sort(
                Comparator.comparingLong(CandidateRole::breadth)
                        .thenComparing(CandidateRole::name));
        return found;
    }

    private static void addIfAllows(
            String namespace,
            String name,
            List<PolicyRule> rules,
            RequestInfo request,
            List<CandidateRole> found) {
        if (rules.stream().anyMatch(rule -> rule.allows(request))) {
            long breadth = rules.stream().mapToLong(PolicyRule::breadth).sum();
            found.add(new CandidateRole(namespace, name, breadth));
        }
    }

    private @Nullable List<PolicyRule> rules(RbacBinding binding) {
        return rules(binding.namespace(), binding.roleKind(), binding.roleName());
    }

    /** Returns the rules of a role, or null if it does not exist. */
    @Nullable List<PolicyRule> rules(String namespace, String roleKind, String roleName) {
        if (!roleKind.equals("ClusterRole")) {
            return roles.get(namespace + "/" + roleName);
        }
        RbacRole role = clusterRoles.get(roleName);
        return role == null ? null : rules(role);
    }

    private List<PolicyRule> rules(RbacRole clusterRole) {
        return clusterRules.computeIfAbsent(
                clusterRole.name(), absent -> aggregation.rules(clusterRole));
    }

    private static List<RbacSubject> subjects(User user) {
        var subjects = new ArrayList<RbacSubject>();
        subjects.add(RbacSubject.user(user.name()));
        user.groups().forEach(group -> subjects.add(RbacSubject.group(group)));
        if (user.name().startsWith(SERVICE_ACCOUNT_PREFIX)) {
            String[] place = user.name().substring(SERVICE_ACCOUNT_PREFIX.length()).split(":", 2);
            if (place.length == 2) {
                subjects.add(new RbacSubject("ServiceAccount", place[0], place[1]));
            }
        }
        return subjects;
    }
}
