package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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
            scores[i] = score(pod, feasible.get(i));
        }
        return scores;
    }

    private long score(PodInfo pod, NodeInfo node) {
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
