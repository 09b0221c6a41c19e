package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** A score that counts as much as a profile says. */
public record WeightedScorePlugin(ScorePlugin score, int weight) implements ScorePlugin {
    @Override
    public String name() {
        return score.name();
    }

    @Override
    public boolean concerns(PodInfo pod, ClusterSnapshot cluster) {
        return score.concerns(pod, cluster);
    }

    @Override
    public long[] rate(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        return score.rate(pod, feasible, cluster);
    }
}
