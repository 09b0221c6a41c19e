package dev.kaptan.api.engine.authorization.rbac;

/**
 * A role that would allow a request if it were bound.
 *
 * @param namespace empty for a ClusterRole
 * @param breadth how much more it allows: for comparisons only
 */
public record CandidateRole(String namespace, String name, long breadth) {}
