package dev.kaptan.cli.permissions;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;

import io.fabric8.kubernetes.api.model.rbac.Subject;

import java.util.Collection;
import java.util.List;

/**
 * A binding with what it allows.
 *
 * @param name with its kind: {@code RoleBinding shop/readers}
 * @param role the name of the role
 * @param builtIn whether every cluster has it from its start
 */
public record ResolvedBinding(
        String name, String role, boolean builtIn, List<Subject> subjects, List<PolicyRule> rules) {

    private static final String ACCOUNT = "system:serviceaccount:";

    public ResolvedBinding {
        subjects = List.copyOf(subjects);
        rules = List.copyOf(rules);
    }

    public boolean allows(RequestInfo request) {
        return rules.stream().anyMatch(rule -> rule.allows(request));
    }

    /** Whether a user has it, by name or by a group. */
    public boolean isOf(String user, Collection<String> groups) {
        return subjects.stream()
                .anyMatch(subject ->
                        switch (subject.getKind()) {
                            case "Group" -> groups.contains(subject.getName());
                            case "ServiceAccount" ->
                                    user.equals(
                                            ACCOUNT
                                                    + subject.getNamespace()
                                                    + ":"
                                                    + subject.getName());
                            default -> user.equals(subject.getName());
                        });
    }
}
