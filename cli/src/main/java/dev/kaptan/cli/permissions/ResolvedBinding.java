package dev.kaptan.cli.permissions;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.fabric8.kubernetes.api.model.rbac.Subject;

import java.util.Collection;
import java.util.List;

/**
 * A role binding with the rules of its role.
 *
 * @param name the kind and name, such as {@code RoleBinding shop/readers}
 * @param role the role name
 * @param builtIn whether it is one of the default bindings of every cluster
 */
public record ResolvedBinding(
        String name, String role, boolean builtIn, List<Subject> subjects, List<PolicyRule> rules) {

    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    public ResolvedBinding {
        subjects = List.copyOf(subjects);
        rules = List.copyOf(rules);
    }

    public boolean allows(RequestInfo request) {
        return rules.stream().anyMatch(rule -> rule.allows(request));
    }

    /** Returns whether the binding applies to a user, by name or through a group. */
    public boolean appliesTo(String user, Collection<String> groups) {
        return subjects.stream()
                .anyMatch(subject ->
                        switch (subject.getKind()) {
                            case "Group" -> groups.contains(subject.getName());
                            case "ServiceAccount" ->
                                    user.equals(
                                            SERVICE_ACCOUNT_PREFIX
                                                    + subject.getNamespace()
                                                    + ":"
                                                    + subject.getName());
                            default -> user.equals(subject.getName());
                        });
    }
}
