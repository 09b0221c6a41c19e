package dev.kaptan.agent.reference;

import org.jspecify.annotations.Nullable;

/**
 * The IP addresses that the downward API exposes to a Pod.
 *
 * @param podIp the Pod IP, or null until the sandbox has one
 */
public record PodAddresses(String hostIp, @Nullable String podIp) {}
