package dev.kaptan.agent.reference;

import java.util.List;

/**
 * The IP addresses that the downward API exposes to a Pod, the primary ones first.
 *
 * @param podIps empty until the sandbox has an address
 */
public record PodAddresses(List<String> hostIps, List<String> podIps) {}
