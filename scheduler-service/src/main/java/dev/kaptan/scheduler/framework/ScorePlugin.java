package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** Says how good the feasible Nodes are for a Pod. */
public interface ScorePlugin {

    long BEST = 100;

    /** Upstream's name of the plugin. */
    String name();

    /** How much this score counts beside the others. */
    int weight();

    /** Whether it tells Nodes apart for this Pod at all. */
    boolean concerns(PodInfo pod, ClusterSnapshot cluster);

    /** A score from 0 to {@link #BEST} for each Node, in their order. */
    long[] rate(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster);
}
