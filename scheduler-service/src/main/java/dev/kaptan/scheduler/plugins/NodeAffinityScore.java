package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.ScoreNormalization;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/** Scores Nodes by the total weight of the preferred node affinity terms that they match. */
public final class NodeAffinityScore implements ScorePlugin {
    private final List<ParsedNodeSelectorTerm.Preferred> added;

    public NodeAffinityScore() {
        this(List.of());
    }

    /**
     * Creates the plugin.
     *
     * @param added the terms that apply to every Pod of the profile
     */
    public NodeAffinityScore(List<ParsedNodeSelectorTerm.Preferred> added) {
        this.added = List.copyOf(added);
    }

    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean appliesTo(PodInfo pod, ClusterSnapshot cluster) {
        return !pod.rules().preferredTerms().isEmpty() || !added.isEmpty();
    }

    @Override
    public long[] scoreNodes(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        long[] matched = new long[feasible.size()];
        for (int i = 0; i < matched.length; i++) {
            matched[i] =
                    weightMatched(pod.rules().preferredTerms(), feasible.get(i))
                            + weightMatched(added, feasible.get(i));
        }
        return ScoreNormalization.highestIsBest(matched);
    }

    private static long weightMatched(List<ParsedNodeSelectorTerm.Preferred> terms, NodeInfo node) {
        long sum = 0;
        for (ParsedNodeSelectorTerm.Preferred preferred : terms) {
            if (preferred.term().matches(node.description())) {
                sum += preferred.weight();
            }
        }
        return sum;
    }
}
