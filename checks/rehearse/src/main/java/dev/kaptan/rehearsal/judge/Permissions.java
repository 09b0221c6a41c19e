package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What RBAC allows a ServiceAccount.
 *
 * @param roles those that its bindings name
 */
record Permissions(Set<ObjectRef> roles, Set<Permission> granted) {

    /**
     * @param namespace empty for all
     */
    record Permission(String namespace, String group, String resource, String verb) {

        boolean covers(Permission other) {
            return (namespace.isEmpty() || namespace.equals(other.namespace))
                    && matches(group, other.group)
                    && matches(resource, other.resource)
                    && matches(verb, other.verb);
        }

        private static boolean matches(String own, String other) {
            return own.equals("*") || own.equals(other);
        }
    }

    /**
     * Returns those of a workload's ServiceAccount, by the roles and bindings among the objects.
     */
    static Permissions of(Workload workload, Map<ObjectRef, ObjectNode> objects) {
        var account = accountOf(workload);
        var roles = new HashSet<ObjectRef>();
        var granted = new HashSet<Permission>();
        objects.forEach((ref, binding) -> {
            if ((ref.is("RoleBinding") || ref.is("ClusterRoleBinding"))
                    && accounts(ref, binding).contains(account)) {
                var kind = Json.text(binding, "roleRef", "kind");
                var role =
                        new ObjectRef(
                                ref.group(),
                                kind,
                                kind.equals("Role") ? ref.namespace() : "",
                                Json.text(binding, "roleRef", "name"));
                roles.add(role);
                objects.getOrDefault(role, Json.object())
                        .path("rules")
                        .forEach(rule -> add(rule, ref.namespace(), granted));
            }
        });
        return new Permissions(roles, granted);
    }

    private static void add(JsonNode rule, String namespace, Set<Permission> granted) {
        for (var group : Json.strings(rule.path("apiGroups"))) {
            for (var resource : Json.strings(rule.path("resources"))) {
                Json.strings(rule.path("verbs"))
                        .forEach(verb ->
                                granted.add(new Permission(namespace, group, resource, verb)));
            }
        }
    }

    static ObjectRef accountOf(Workload workload) {
        var name = Json.text(workload.podSpec(), "serviceAccountName");
        return workload.ref().sibling("ServiceAccount", name.isEmpty() ? "default" : name);
    }

    /** Returns the ServiceAccounts among the subjects of a binding. */
    static List<ObjectRef> accounts(ObjectRef ref, JsonNode binding) {
        return binding.path("subjects")
                .valueStream()
                .filter(each -> Json.text(each, "kind").equals("ServiceAccount"))
                .map(each ->
                        new ObjectRef(
                                "",
                                "ServiceAccount",
                                Json.text(each, "namespace").isEmpty()
                                        ? ref.namespace()
                                        : Json.text(each, "namespace"),
                                Json.text(each, "name")))
                .toList();
    }

    boolean allows(Permission permission) {
        return granted.stream().anyMatch(each -> each.covers(permission));
    }
}
