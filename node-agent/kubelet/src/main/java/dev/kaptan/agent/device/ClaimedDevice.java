package dev.kaptan.agent.device;

import java.util.List;

/**
 * A prepared device of a ResourceClaim.
 *
 * @param cdi its CDI device names
 */
public record ClaimedDevice(
        String claim, String driver, String pool, String name, List<String> cdi) {}
