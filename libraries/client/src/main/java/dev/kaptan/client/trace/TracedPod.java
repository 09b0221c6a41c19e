package dev.kaptan.client.trace;

/**
 * The Pod that a trace belongs to.
 *
 * @param settled whether the Pod is old enough for new operations to start their own trace
 */
public record TracedPod(String namespace, String name, String uid, boolean settled) {}
