package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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

    @Override
    public int weight() {
        return 1;
    }

    /**
     * Returns false for a Pod without CPU and memory requests, which cannot change a Node's
     * balance.
     */
    @Override
    public boolean appliesTo(PodInfo pod, ClusterSnapshot cluster) {
        ComputeResourceAmounts requested = pod.demand().requests();
        return requested.cpuMillis() > 0 || requested.memoryBytes() > 0;
    }

    @Override
    public long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        ComputeResourceAmounts requested = pod.demand().requests();
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(requested, feasible.get(i));
        }
        return scores;
    }

    static long score(ComputeResourceAmounts requested, NodeInfo node) {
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
