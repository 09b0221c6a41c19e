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

/** Has the Nodes that are not ready lose their Pods one after the other, zone by zone. */
final class ZoneEvictionQueue {
    /** How often a Node asks again whose zone gives up none; upstream's node-monitor-period. */
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final EvictionRates rates;

    /** When each zone may give up the next Node. */
    private final Map<String, Instant> next = new HashMap<>();

    ZoneEvictionQueue(EvictionRates rates) {
        this.rates = rates;
    }

    /**
     * What becomes of the Pods of a Node.
     *
     * @param evicts whether they have to leave, unless they tolerate it
     * @param again when to ask again; zero for not before the Node changes
     */
    record EvictionDecision(boolean evicts, Duration again) {}

    /**
     * @param node as it is now, which may be newer than the same one among all
     */
    synchronized EvictionDecision of(Node node, Collection<Node> all, Instant now) {
        if (Readiness.isNodeReady(node)) {
            return new EvictionDecision(false, Duration.ZERO);
        }
        var zones = ZoneHealth.of(with(node, all));
        if (ZoneHealth.allDown(zones)) {
            return new EvictionDecision(false, LOOK);
        }
        if (NodeTaints.evicts(node)) {
            return new EvictionDecision(true, LOOK);
        }
        var pause = rates.pause(ZoneHealth.in(zones, node));
        if (pause.isNegative()) {
            return new EvictionDecision(false, LOOK);
        }
        var zone = ZoneHealth.zone(node);
        var due = next.getOrDefault(zone, Instant.MIN);
        if (now.isBefore(due)) {
            var left = Duration.between(now, due);
            return new EvictionDecision(false, left.compareTo(LOOK) < 0 ? left : LOOK);
        }
        next.put(zone, now.plus(pause));
        return new EvictionDecision(true, LOOK);
    }

    private static List<Node> with(Node node, Collection<Node> all) {
        var nodes = new ArrayList<Node>();
        nodes.add(node);
        var name = node.getMetadata().getName();
        all.stream().filter(each -> !each.getMetadata().getName().equals(name)).forEach(nodes::add);
        return nodes;
    }
}
