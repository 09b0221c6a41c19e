package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.CachedNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;

/** Interleaves Nodes by zone, so that a sample of Nodes covers all zones evenly. */
final class NodeZoneInterleaver {

    private NodeZoneInterleaver() {}

    static List<CachedNode> interleaved(Collection<CachedNode> nodes) {
        var zones = new LinkedHashMap<String, Deque<CachedNode>>();
        for (CachedNode node : nodes) {
            zones.computeIfAbsent(node.description().zone(), zone -> new ArrayDeque<>()).add(node);
        }
        var ordered = new ArrayList<CachedNode>(nodes.size());
        while (!zones.isEmpty()) {
            for (Deque<CachedNode> zone : zones.values()) {
                ordered.add(zone.remove());
            }
            zones.values().removeIf(Deque::isEmpty);
        }
        return ordered;
    }
}
