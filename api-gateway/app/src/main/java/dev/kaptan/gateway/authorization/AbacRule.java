package dev.kaptan.gateway.authorization;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.node.ObjectNode;

import java.util.Set;

/**
 * One line of an ABAC policy file. Empty strings select nothing, and {@code *} selects everything.
 */
record AbacRule(
        String user,
        String group,
        boolean readonly,
        String apiGroup,
        String resource,
        String namespace,
        String path) {

    private static final String ALL = "*";
    private static final String VERSION = "abac.authorization.kubernetes.io/v1beta1";
    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");

    /**
     * Parses one line of the policy file.
     *
     * @throws IllegalArgumentException if the line is not a valid policy
     */
    static AbacRule of(ObjectNode line) {
        if (!line.has("apiVersion")) {
            return unversioned(line);
        }
        if (!Json.text(line, "apiVersion").equals(VERSION)
                || !Json.text(line, "kind").equals("Policy")) {
            throw new IllegalArgumentException(
                    "must have apiVersion: " + VERSION + " and kind: Policy");
        }
        return subject(
                Json.text(line, "spec", "user"),
                Json.text(line, "spec", "group"),
                line.path("spec").path("readonly").asBoolean(false),
                Json.text(line, "spec", "apiGroup"),
                Json.text(line, "spec", "resource"),
                Json.text(line, "spec", "namespace"),
                Json.text(line, "spec", "nonResourcePath"));
    }

    /**
     * Parses a line in the original unversioned format, where a missing field matches everything.
     */
    private static AbacRule unversioned(ObjectNode line) {
        String user = Json.text(line, "user");
        String group = Json.text(line, "group");
        String resource = Json.text(line, "resource");
        String namespace = Json.text(line, "namespace");
        return subject(
                user,
                user.isEmpty() && group.isEmpty() ? ALL : group,
                line.path("readonly").asBoolean(false),
                ALL,
                resource.isEmpty() ? ALL : resource,
                namespace.isEmpty() ? ALL : namespace,
                resource.isEmpty() && namespace.isEmpty() ? ALL : "");
    }

    /** Creates a rule, where a user or group of {@code *} means all authenticated users. */
    private static AbacRule subject(
            String user,
            String group,
            boolean readonly,
            String apiGroup,
            String resource,
            String namespace,
            String path) {
        boolean everybody = user.equals(ALL) || group.equals(ALL);
        return new AbacRule(
                everybody ? "" : user,
                everybody ? User.AUTHENTICATED_GROUP : group,
                readonly,
                apiGroup,
                resource,
                namespace,
                path);
    }

    boolean allows(User requested, RequestInfo request) {
        return matchesSubject(requested)
                && (!readonly || READ_VERBS.contains(request.verb()))
                && (request.resourceRequest()
                        ? matchesPattern(namespace, request.namespace())
                                && matchesPattern(resource, request.resource())
                                && matchesPattern(apiGroup, request.apiGroup())
                        : matchesPath(request.path()));
    }

    private boolean matchesSubject(User requested) {
        return !(user.isEmpty() && group.isEmpty())
                && (user.isEmpty() || user.equals(requested.name()))
                && (group.isEmpty() || requested.groups().contains(group));
    }

    private static boolean matchesPattern(String pattern, String value) {
        return pattern.equals(ALL) || pattern.equals(value);
    }

    private boolean matchesPath(String requested) {
        return path.equals(requested)
                || path.endsWith(ALL) && requested.startsWith(path.substring(0, path.length() - 1));
    }
}
