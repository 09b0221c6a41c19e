package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.framework.ScoreNormalization;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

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
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return !pod.rules().preferredTerms().isEmpty() || !added.isEmpty();
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        long[] matched = new long[feasible.size()];
        for (int i = 0; i < matched.length; i++) {
            matched[i] =
                    weightMatched(pod.rules().preferredTerms(), feasible.get(i))
                            + weightMatched(added, feasible.get(i));
        }
        return ScoreNormalization.highestIsBest(matched);
    }

    private static long weightMatched(
            List<ParsedNodeSelectorTerm.Preferred> terms, CachedNode node) {
        long sum = 0;
        for (ParsedNodeSelectorTerm.Preferred preferred : terms) {
            if (preferred.term().matches(node.description())) {
                sum += preferred.weight();
            }
        }
        return sum;
    }
}
