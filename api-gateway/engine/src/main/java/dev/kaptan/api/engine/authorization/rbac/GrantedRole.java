package dev.kaptan.api.engine.authorization.rbac;

import java.util.List;

/**
 * A role that a binding gives a user.
 *
 * @param namespace of the binding; empty for a ClusterRoleBinding
 * @param subject as which the user has it, such as {@code Group "dev"}
 * @param roleKind {@code Role} or {@code ClusterRole}
 * @param exists whether there is such a role; one that is not there has no rules
 */
public record GrantedRole(
        String namespace,
        String binding,
        String subject,
        String roleKind,
        String role,
        boolean exists,
        List<PolicyRule> rules) {

    public GrantedRole {
        rules = List.copyOf(rules);
    }
}
