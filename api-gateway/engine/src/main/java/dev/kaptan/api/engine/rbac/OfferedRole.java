package dev.kaptan.api.engine.rbac;

/**
 * A role that would allow a request if it were bound.
 *
 * @param namespace empty for a ClusterRole
 * @param breadth how much more it allows: for comparisons only
 */
public record OfferedRole(String namespace, String name, long breadth) {}
