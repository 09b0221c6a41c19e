package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.List;

/**
 * Prefers Nodes whose CPU and memory utilization would be similar, so that neither runs out while
 * the other is idle. A lower standard deviation of the two utilizations scores higher.
 */
public final class BalancedAllocation implements ScorePlugin {

    @Override
    public String name() {
        return "NodeResourcesBalancedAllocation";
    }

    /**
     * Returns false for a Pod without CPU and memory requests, which cannot change a Node's
     * balance.
     */
    @Override
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        ComputeResourceAmounts requested = pod.demand().requests();
        return requested.cpuMillis() > 0 || requested.memoryBytes() > 0;
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        ComputeResourceAmounts requested = pod.demand().requests();
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(requested, feasible.get(i));
        }
        return scores;
    }

    static long score(ComputeResourceAmounts requested, CachedNode node) {
        ComputeResourceAmounts total = node.description().allocatable();
        ComputeResourceAmounts taken = node.requested();
        double cpu = share(taken.cpuMillis() + requested.cpuMillis(), total.cpuMillis());
        double memory = share(taken.memoryBytes() + requested.memoryBytes(), total.memoryBytes());
        return (long) ((1 - Math.abs(cpu - memory) / 2) * MAX_SCORE);
    }

    private static double share(long taken, long total) {
        return total == 0 ? 1 : Math.min(1, (double) taken / total);
    }
}
