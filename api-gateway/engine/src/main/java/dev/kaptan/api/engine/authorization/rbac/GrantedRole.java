package dev.kaptan.api.engine.authorization.rbac;

import java.util.List;

/**
 * A role that a binding grants to a user.
 *
 * @param namespace the binding's namespace; empty for a ClusterRoleBinding
 * @param subject the subject that matched the user, such as {@code Group "dev"}
 * @param roleKind {@code Role} or {@code ClusterRole}
 * @param exists whether the role exists; a missing role has no rules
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
