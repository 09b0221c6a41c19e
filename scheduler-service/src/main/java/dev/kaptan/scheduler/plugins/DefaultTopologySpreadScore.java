package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Spreads the Pods of one owner over Nodes (max skew 3) and zones (max skew 5). This implements the
 * system default constraints of {@code PodTopologySpread}. Unlike upstream, it matches Pods by
 * owner instead of by a derived label selector.
 */
public final class DefaultTopologySpreadScore implements ScorePlugin {

    private static final int NODE_SKEW = 3;
    private static final int ZONE_SKEW = 5;

    @Override
    public String name() {
        return "PodTopologySpread";
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return pod.owner() != null && pod.rules().podAffinity().spread().isEmpty();
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        var feasible = CachedNode.of(nodes);
        String owner = Objects.requireNonNull(pod.owner());
        double nodeWeight = weightOf(feasible.size());
        double zoneWeight = weightOf(zones(feasible).size());
        long[] crowding = new long[feasible.size()];
        for (int i = 0; i < crowding.length; i++) {
            CachedNode node = feasible.get(i);
            String zone = node.description().zone();
            double crowd = node.podsOf(owner) * nodeWeight + (NODE_SKEW - 1);
            if (!zone.isEmpty()) {
                int inZone = cluster.ownPodsByZone().getOrDefault(zone, 0);
                crowd += inZone * zoneWeight + (ZONE_SKEW - 1);
            }
            crowding[i] = Math.round(crowd);
        }
        return normalize(crowding);
    }

    private static double weightOf(int domains) {
        return Math.log(domains + 2);
    }

    private static Set<String> zones(List<CachedNode> nodes) {
        var zones = new HashSet<String>();
        for (CachedNode node : nodes) {
            zones.add(node.description().zone());
        }
        zones.remove("");
        return zones;
    }

    /**
     * Normalizes the scores so that the least crowded Node gets 100 and more crowded Nodes get
     * less.
     */
    static long[] normalize(long[] crowding) {
        long least = Long.MAX_VALUE;
        long most = 0;
        for (long one : crowding) {
            least = Math.min(least, one);
            most = Math.max(most, one);
        }
        for (int i = 0; i < crowding.length; i++) {
            crowding[i] = most == 0 ? MAX_SCORE : MAX_SCORE * (most + least - crowding[i]) / most;
        }
        return crowding;
    }
}
