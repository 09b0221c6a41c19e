package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.PodResourceDemand;

import java.util.List;

/** Prefers Nodes with the largest fraction of unrequested CPU and memory. */
public final class LeastAllocated implements ScorePlugin {

    @Override
    public String name() {
        return "NodeResourcesFit";
    }

    @Override
    public int weight() {
        return 1;
    }

    @Override
    public boolean appliesTo(PodInfo pod, ClusterSnapshot cluster) {
        return true;
    }

    @Override
    public long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(pod.demand(), feasible.get(i));
        }
        return scores;
    }

    static long score(PodResourceDemand demand, NodeInfo node) {
        ComputeResourceAmounts total = node.description().allocatable();
        long cpu = left(node.scoredCpuMillis() + demand.scoredCpuMillis(), total.cpuMillis());
        long memory =
                left(node.scoredMemoryBytes() + demand.scoredMemoryBytes(), total.memoryBytes());
        return (cpu + memory) / 2;
    }

    private static long left(long taken, long total) {
        return total == 0 || taken > total ? 0 : (total - taken) * MAX_SCORE / total;
    }
}
