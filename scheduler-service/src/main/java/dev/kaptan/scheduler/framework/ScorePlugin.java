package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** A scheduler plugin that ranks the feasible Nodes for a Pod. */
public interface ScorePlugin {

    long MAX_SCORE = 100;

    /** Returns upstream's name for the plugin. */
    String name();

    /** Returns the weight relative to other score plugins. */
    int weight();

    /**
     * Returns false if all Nodes would get the same score for this Pod, so that the plugin can be
     * skipped.
     */
    boolean appliesTo(PodInfo pod, ClusterSnapshot cluster);

    /** Returns a score from 0 to {@link #MAX_SCORE} for each Node, in Node order. */
    long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster);
}
