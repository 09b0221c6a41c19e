package dev.kaptan.gateway.authorization;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Set;

/** A line of an ABAC policy. Empty texts name nothing, {@code *} names everything. */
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
    private static final Set<String> READING = Set.of("get", "list", "watch");

    /**
     * @throws IllegalArgumentException where the line is no policy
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

    /** Lines of the first format, in which what is missing means everything. */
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

    /** {@code *} for a user or group means everybody who has signed in. */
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

    boolean allows(User asked, RequestInfo request) {
        return isAbout(asked)
                && (!readonly || READING.contains(request.verb()))
                && (request.resourceRequest()
                        ? names(namespace, request.namespace())
                                && names(resource, request.resource())
                                && names(apiGroup, request.apiGroup())
                        : covers(request.path()));
    }

    private boolean isAbout(User asked) {
        return !(user.isEmpty() && group.isEmpty())
                && (user.isEmpty() || user.equals(asked.name()))
                && (group.isEmpty() || asked.groups().contains(group));
    }

    private static boolean names(String pattern, String value) {
        return pattern.equals(ALL) || pattern.equals(value);
    }

    private boolean covers(String asked) {
        return path.equals(asked)
                || path.endsWith(ALL) && asked.startsWith(path.substring(0, path.length() - 1));
    }
}
