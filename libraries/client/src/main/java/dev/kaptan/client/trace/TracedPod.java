package dev.kaptan.client.trace;

/**
 * The Pod that a trace belongs to.
 *
 * @param settled whether the Pod's startup is over; later operations get their own trace, linked to
 *     the Pod's
 */
public record TracedPod(String namespace, String name, String uid, boolean settled) {}
