package dev.kaptan.controller.nodelifecycle;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rate-limits eviction from NotReady nodes per zone. */
final class ZoneEvictionRateLimiter {
    /**
     * The requeue interval for a Node whose zone currently allows no eviction; upstream's
     * node-monitor-period.
     */
    private static final Duration NODE_MONITOR_PERIOD = Duration.ofSeconds(5);

    private final EvictionRates rates;

    /** The earliest time of the next Node eviction, by zone. */
    private final Map<String, Instant> next = new HashMap<>();

    ZoneEvictionRateLimiter(EvictionRates rates) {
        this.rates = rates;
    }

    /**
     * Whether to evict a Node's Pods.
     *
     * @param evicts whether the Node gets the NoExecute taint
     * @param requeueAfter the requeue delay; zero to wait until the Node changes
     */
    record EvictionDecision(boolean evicts, Duration requeueAfter) {}

    /**
     * Decides whether a Node's Pods may be evicted now, given its zone's health and rate limit.
     *
     * @param node the current Node, which may be newer than its copy in {@code all}
     */
    synchronized EvictionDecision decide(Node node, Collection<Node> all, Instant now) {
        if (Readiness.isNodeReady(node)) {
            return new EvictionDecision(false, Duration.ZERO);
        }
        var zones = ZoneHealth.of(with(node, all));
        if (ZoneHealth.allDown(zones)) {
            return new EvictionDecision(false, NODE_MONITOR_PERIOD);
        }
        if (NodeConditionTaints.hasEvictionTaint(node)) {
            return new EvictionDecision(true, NODE_MONITOR_PERIOD);
        }
        var pause = rates.interval(ZoneHealth.in(zones, node));
        if (pause.isNegative()) {
            return new EvictionDecision(false, NODE_MONITOR_PERIOD);
        }
        var zone = ZoneHealth.zone(node);
        var due = next.getOrDefault(zone, Instant.MIN);
        if (now.isBefore(due)) {
            var left = Duration.between(now, due);
            return new EvictionDecision(
                    false, left.compareTo(NODE_MONITOR_PERIOD) < 0 ? left : NODE_MONITOR_PERIOD);
        }
        next.put(zone, now.plus(pause));
        return new EvictionDecision(true, NODE_MONITOR_PERIOD);
    }

    private static List<Node> with(Node node, Collection<Node> all) {
        var nodes = new ArrayList<Node>();
        nodes.add(node);
        var name = node.getMetadata().getName();
        all.stream().filter(each -> !each.getMetadata().getName().equals(name)).forEach(nodes::add);
        return nodes;
    }
}
