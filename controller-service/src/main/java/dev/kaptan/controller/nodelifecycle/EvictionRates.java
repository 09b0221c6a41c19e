package dev.kaptan.controller.nodelifecycle;

import java.time.Duration;

/**
 * The rates at which Pods are evicted from NotReady Nodes, named after upstream's options. A
 * network failure looks like many failed Nodes, so eviction slows down as more of a zone appears
 * down.
 *
 * @param nodeEvictionRate Nodes per second in a healthy zone
 * @param secondaryNodeEvictionRate Nodes per second in a large unhealthy zone; a small one evicts
 *     nothing
 * @param unhealthyZoneThreshold the fraction of NotReady Nodes at which a zone is unhealthy, if at
 *     least three Nodes are NotReady
 * @param largeClusterSizeThreshold the maximum number of Nodes in a small zone
 */
public record EvictionRates(
        double nodeEvictionRate,
        double secondaryNodeEvictionRate,
        double unhealthyZoneThreshold,
        int largeClusterSizeThreshold) {
    /** Upstream's defaults. */
    public static final EvictionRates DEFAULT = new EvictionRates(0.1, 0.01, 0.55, 50);

    private static final double NANOS = 1e9;

    public EvictionRates {
        require("node-eviction-rate", nodeEvictionRate >= 0);
        require("secondary-node-eviction-rate", secondaryNodeEvictionRate >= 0);
        require(
                "unhealthy-zone-threshold",
                unhealthyZoneThreshold >= 0 && unhealthyZoneThreshold <= 1);
        require("large-cluster-size-threshold", largeClusterSizeThreshold >= 0);
    }

    private static void require(String property, boolean met) {
        if (!met) {
            throw new IllegalArgumentException(
                    "kaptan.controller."
                            + property
                            + ": must not be negative, and the zone threshold must not exceed 1");
        }
    }

    /** Returns the eviction rate for a zone in this state. */
    private double rateFor(ZoneHealth zone) {
        return switch (zone.state(unhealthyZoneThreshold)) {
            case NORMAL, FULL_DISRUPTION -> nodeEvictionRate;
            case PARTIAL_DISRUPTION ->
                    zone.size() > largeClusterSizeThreshold ? secondaryNodeEvictionRate : 0;
        };
    }

    /**
     * Returns the time to wait between evicting Pods from one Node and the next; negative if
     * eviction is stopped.
     */
    Duration interval(ZoneHealth zone) {
        double rate = rateFor(zone);
        return rate == 0 ? Duration.ofNanos(-1) : Duration.ofNanos((long) (NANOS / rate));
    }
}
