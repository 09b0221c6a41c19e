package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The RBAC authorizer: allows what a user's roles allow, and everything for {@code system:masters}.
 */
public final class RbacAuthorizer implements Authorizer {

    private static final List<String> ALL = List.of("*");
    public static final List<PolicyRule> EVERYTHING =
            List.of(
                    new PolicyRule(ALL, ALL, ALL, List.of(), List.of()),
                    new PolicyRule(ALL, List.of(), List.of(), List.of(), ALL));

    private final RbacPolicyCache objects;

    public RbacAuthorizer(ServedResources resources) {
        this.objects = new RbacPolicyCache(resources);
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        return user.groups().contains(User.MASTERS_GROUP)
                ? new Decision.Allowed("")
                : policy().decide(user, request);
    }

    /** Whether a ClusterRole allows a request, regardless of bindings. */
    public boolean allows(String clusterRole, RequestInfo request) {
        List<PolicyRule> rules = policy().rules("", "ClusterRole", clusterRole);
        return rules != null && rules.stream().anyMatch(rule -> rule.allows(request));
    }

    /** Returns the rules that are bound to a user in a namespace. */
    public List<PolicyRule> rulesFor(User user, String namespace) {
        return List.copyOf(policy().held(user, namespace).rules());
    }

    /** Returns all of a user's roles, across all namespaces. */
    public List<GrantedRole> rolesOf(User user) {
        return policy().allRolesOf(user);
    }

    /** Returns the roles that would allow a request if they were bound, least permissive first. */
    public List<CandidateRole> rolesAllowing(RequestInfo request) {
        return policy().allowing(request);
    }

    /** Returns the rules of a Role or ClusterRole, or null if it does not exist. */
    public @Nullable List<PolicyRule> rulesOfRole(String namespace, String kind, String name) {
        return policy().rules(namespace, kind, name);
    }

    /** Returns why a user may not grant the rules, or an empty string if they hold them all. */
    public String describeEscalation(User user, String namespace, List<PolicyRule> granted) {
        return EscalationMessage.describe(user, policy().held(user, namespace), granted);
    }

    RbacPolicy policy() {
        return objects.policy();
    }
}
