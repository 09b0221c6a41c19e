package dev.kaptan.plugin.controller;

import java.util.List;

/**
 * Permissions in all namespaces, like a rule of a <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/">ClusterRole</a>. In each
 * part, {@code *} matches everything.
 *
 * @param apiGroup empty for the core group
 * @param resources lower-case plurals, such as {@code pods}, or subresources, such as {@code
 *     pods/status}
 * @param verbs such as {@code get}, {@code create} and {@code patch}
 */
public record PolicyRule(String apiGroup, List<String> resources, List<String> verbs) {

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if one is empty
     */
    public PolicyRule {
        if (resources.isEmpty() || verbs.isEmpty()) {
            throw new IllegalArgumentException("a rule needs at least one resource and one verb");
        }
        resources = List.copyOf(resources);
        verbs = List.copyOf(verbs);
    }

    /** Returns a rule that allows reading and writing the resources. */
    public static PolicyRule allVerbs(String apiGroup, String... resources) {
        return new PolicyRule(apiGroup, List.of(resources), List.of("*"));
    }
}
