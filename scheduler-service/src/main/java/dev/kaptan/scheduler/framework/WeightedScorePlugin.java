package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** A score plugin with the weight configured in a profile. */
public record WeightedScorePlugin(ScorePlugin score, int weight) implements ScorePlugin {
    @Override
    public String name() {
        return score.name();
    }

    @Override
    public boolean appliesTo(PodInfo pod, ClusterSnapshot cluster) {
        return score.appliesTo(pod, cluster);
    }

    @Override
    public long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        return score.scoreNodes(pod, feasible, cluster);
    }
}
