package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Locale;

/**
 * A RoleBinding, or a ClusterRoleBinding if {@code namespace} is empty.
 *
 * @param roleKind {@code Role} or {@code ClusterRole}
 */
record RbacBinding(
        String namespace,
        String name,
        String roleKind,
        String roleName,
        List<RbacSubject> subjects) {

    /**
     * A subject of a binding.
     *
     * @param kind {@code User}, {@code Group} or {@code ServiceAccount}
     * @param namespace the ServiceAccount's namespace; empty for other kinds
     */
    record RbacSubject(String kind, String namespace, String name) {

        static RbacSubject user(String name) {
            return new RbacSubject("User", "", name);
        }

        static RbacSubject group(String name) {
            return new RbacSubject("Group", "", name);
        }

        /** Formats the subject as upstream does in authorization reasons. */
        String text() {
            String whole = namespace.isEmpty() ? name : name + "/" + namespace;
            return kind + " \"" + whole + "\"";
        }
    }

    static RbacBinding of(JsonNode binding) {
        String namespace = MetadataFields.namespace(binding);
        return new RbacBinding(
                namespace,
                MetadataFields.name(binding),
                Json.text(binding, "roleRef", "kind"),
                Json.text(binding, "roleRef", "name"),
                binding.path("subjects").valueStream().map(s -> subject(s, namespace)).toList());
    }

    private static RbacSubject subject(JsonNode subject, String bindingNamespace) {
        String kind = Json.text(subject, "kind");
        String own = Json.text(subject, "namespace");
        String namespace = own.isEmpty() ? bindingNamespace : own;
        return new RbacSubject(
                kind, kind.equals("ServiceAccount") ? namespace : "", Json.text(subject, "name"));
    }

    /** Formats the grant as upstream does in authorization reasons. */
    String reason(RbacSubject subject) {
        String own =
                namespace.isEmpty()
                        ? "ClusterRoleBinding \"" + name + "\""
                        : "RoleBinding \"" + name + "/" + namespace + "\"";
        return "RBAC: allowed by "
                + own
                + " of "
                + roleKind
                + " \""
                + roleName
                + "\" to "
                + subject.text();
    }

    /** Returns the error message for a binding whose role does not exist. */
    String missingRole() {
        return "%s.%s \"%s\" not found"
                .formatted(roleKind.toLowerCase(Locale.ROOT), RbacPolicyCache.GROUP, roleName);
    }
}
