package dev.kaptan.api.engine.authorization.rbac;

/**
 * A role that would allow a request if it were bound.
 *
 * @param namespace empty for a ClusterRole
 * @param breadth a measure of how much the role allows, only for comparisons
 */
public record CandidateRole(String namespace, String name, long breadth) {}
