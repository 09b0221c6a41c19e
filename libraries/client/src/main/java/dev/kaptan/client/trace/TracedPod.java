package dev.kaptan.client.trace;

/**
 * Whom a trace is about.
 *
 * @param settled whether the Pod is so old that what happens now gets a trace of its own
 */
public record TracedPod(String namespace, String name, String uid, boolean settled) {}
