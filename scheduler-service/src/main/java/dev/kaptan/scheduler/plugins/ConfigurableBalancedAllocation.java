package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.List;
import java.util.Set;

/**
 * {@link BalancedAllocation} for the resources that a profile configures. A lower standard
 * deviation of utilization scores higher.
 */
public final class ConfigurableBalancedAllocation implements ScorePlugin {
    private final Set<String> resources;

    public ConfigurableBalancedAllocation(Set<String> resources) {
        this.resources = Set.copyOf(resources);
    }

    @Override
    public String name() {
        return "NodeResourcesBalancedAllocation";
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(pod, feasible.get(i));
        }
        return scores;
    }

    private long score(CachedPod pod, CachedNode node) {
        double[] shares =
                resources.stream()
                        .map(name -> ResourceUtilization.of(name, pod.demand(), node, false))
                        .filter(amounts -> amounts.total() > 0)
                        .mapToDouble(
                                amounts -> Math.min(1, (double) amounts.taken() / amounts.total()))
                        .toArray();
        double mean = 0;
        for (double share : shares) {
            mean += share / shares.length;
        }
        double variance = 0;
        for (double share : shares) {
            variance += (share - mean) * (share - mean) / shares.length;
        }
        return (long) ((1 - Math.sqrt(variance)) * MAX_SCORE);
    }
}
