package dev.kaptan.gateway.audit;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * One rule of an audit policy. An empty list matches everything.
 *
 * @param namespaces the empty name matches requests without a namespace
 * @param paths non-resource URLs, where a trailing {@code *} matches any suffix
 * @param omitManagedFields null to inherit the policy's setting
 */
record AuditRule(
        AuditLevel level,
        List<String> users,
        List<String> groups,
        List<String> verbs,
        List<GroupResources> resources,
        List<String> namespaces,
        List<String> paths,
        Set<AuditStage> omitStages,
        @Nullable Boolean omitManagedFields) {

    AuditRule {
        users = List.copyOf(users);
        groups = List.copyOf(groups);
        verbs = List.copyOf(verbs);
        resources = List.copyOf(resources);
        namespaces = List.copyOf(namespaces);
        paths = List.copyOf(paths);
        omitStages = Set.copyOf(omitStages);
    }

    /** Returns whether the rule applies. The user is null if authentication failed. */
    boolean matches(@Nullable User user, RequestInfo request) {
        return (users.isEmpty() || user != null && users.contains(user.name()))
                && (groups.isEmpty()
                        || user != null && user.groups().stream().anyMatch(groups::contains))
                && (verbs.isEmpty() || verbs.contains(request.verb()))
                && matchesTarget(request);
    }

    private boolean matchesTarget(RequestInfo request) {
        if (!namespaces.isEmpty() || !resources.isEmpty()) {
            return request.resourceRequest()
                    && (namespaces.isEmpty() || namespaces.contains(request.namespace()))
                    && (resources.isEmpty()
                            || resources.stream().anyMatch(each -> each.match(request)));
        }
        return paths.isEmpty()
                || !request.resourceRequest()
                        && paths.stream().anyMatch(each -> matches(each, request.path()));
    }

    private static boolean matches(String pattern, String path) {
        return pattern.endsWith("*")
                ? path.startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(path);
    }
}
