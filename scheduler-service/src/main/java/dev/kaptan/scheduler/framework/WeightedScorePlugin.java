package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;

import java.util.List;

/** A score plugin with the weight configured in a profile. */
public record WeightedScorePlugin(ScorePlugin score, int weight) implements ScorePlugin {
    @Override
    public String name() {
        return score.name();
    }

    @Override
    public boolean appliesTo(PodInfo pod, Snapshot cluster) {
        return score.appliesTo(pod, cluster);
    }

    @Override
    public long[] score(PodInfo pod, List<? extends NodeInfo> feasible, Snapshot cluster) {
        return score.score(pod, feasible, cluster);
    }
}
