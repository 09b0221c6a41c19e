package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodResourceDemand;

import java.util.List;

/** Prefers Nodes with the largest fraction of unrequested CPU and memory. */
public final class LeastAllocated implements ScorePlugin {

    @Override
    public String name() {
        return "NodeResourcesFit";
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(pod.demand(), feasible.get(i));
        }
        return scores;
    }

    static long score(PodResourceDemand demand, CachedNode node) {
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
