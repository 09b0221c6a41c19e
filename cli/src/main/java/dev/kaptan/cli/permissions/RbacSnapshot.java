package dev.kaptan.cli.permissions;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.explain.TerminalSanitizer;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleRef;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The roles and bindings of a cluster. */
public record RbacSnapshot(
        List<ClusterRole> clusterRoles,
        List<Role> roles,
        List<ClusterRoleBinding> clusterBindings,
        List<RoleBinding> bindings) {

    private static final String BOOTSTRAPPING = "kubernetes.io/bootstrapping";

    public static RbacSnapshot read(KubernetesClient client) {
        var rbac = client.rbac();
        return new RbacSnapshot(
                rbac.clusterRoles().list().getItems(),
                rbac.roles().inAnyNamespace().list().getItems(),
                rbac.clusterRoleBindings().list().getItems(),
                rbac.roleBindings().inAnyNamespace().list().getItems());
    }

    public List<ResolvedBinding> all() {
        var rbacSnapshot = new ArrayList<ResolvedBinding>();
        for (var binding : clusterBindings) {
            String name = "ClusterRoleBinding " + binding.getMetadata().getName();
            rbacSnapshot.add(
                    grant(
                            name,
                            binding.getMetadata(),
                            binding.getSubjects(),
                            binding.getRoleRef()));
        }
        for (var binding : bindings) {
            String name = "RoleBinding " + namespacedName(binding.getMetadata());
            rbacSnapshot.add(
                    grant(
                            name,
                            binding.getMetadata(),
                            binding.getSubjects(),
                            binding.getRoleRef()));
        }
        return rbacSnapshot;
    }

    private ResolvedBinding grant(
            String name, ObjectMeta metadata, List<Subject> subjects, RoleRef role) {
        return new ResolvedBinding(
                TerminalSanitizer.of(name),
                role.getName(),
                isBuiltIn(metadata),
                Objects.requireNonNullElse(subjects, List.of()),
                rules(metadata.getNamespace(), role));
    }

    private List<PolicyRule> rules(String namespace, RoleRef reference) {
        return reference.getKind().equals("ClusterRole")
                ? clusterRoles.stream()
                        .filter(role -> role.getMetadata().getName().equals(reference.getName()))
                        .flatMap(role -> rules(role.getRules()).stream())
                        .toList()
                : roles.stream()
                        .filter(role ->
                                role.getMetadata().getName().equals(reference.getName())
                                        && role.getMetadata().getNamespace().equals(namespace))
                        .flatMap(role -> rules(role.getRules()).stream())
                        .toList();
    }

    private static List<PolicyRule> rules(
            List<io.fabric8.kubernetes.api.model.rbac.PolicyRule> rules) {
        return Objects.requireNonNullElse(
                        rules, List.<io.fabric8.kubernetes.api.model.rbac.PolicyRule>of())
                .stream()
                .map(rule ->
                        new PolicyRule(
                                rule.getVerbs(),
                                rule.getApiGroups(),
                                rule.getResources(),
                                rule.getResourceNames(),
                                rule.getNonResourceURLs()))
                .toList();
    }

    /** Returns the user-created roles that have a wildcard verb or resource. */
    public List<String> wildcardRoles() {
        var found = new ArrayList<String>();
        for (var role : clusterRoles) {
            if (!isBuiltIn(role.getMetadata())
                    && role.getAggregationRule() == null
                    && rules(role.getRules()).stream().anyMatch(RbacSnapshot::hasWildcard)) {
                found.add(TerminalSanitizer.of("ClusterRole " + role.getMetadata().getName()));
            }
        }
        for (var role : roles) {
            if (rules(role.getRules()).stream().anyMatch(RbacSnapshot::hasWildcard)) {
                found.add(TerminalSanitizer.of("Role " + namespacedName(role.getMetadata())));
            }
        }
        return found;
    }

    private static boolean hasWildcard(PolicyRule rule) {
        return rule.verbs().contains("*") || rule.resources().contains("*");
    }

    private static String namespacedName(ObjectMeta metadata) {
        return metadata.getNamespace() + "/" + metadata.getName();
    }

    private static boolean isBuiltIn(ObjectMeta metadata) {
        return metadata.getLabels() != null && metadata.getLabels().containsKey(BOOTSTRAPPING);
    }
}
