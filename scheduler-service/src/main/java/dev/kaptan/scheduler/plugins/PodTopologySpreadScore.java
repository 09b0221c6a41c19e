package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.SpreadConstraint;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Prefers topology domains with fewer matching Pods, for the Pod's soft constraints ({@code
 * ScheduleAnyway}).
 */
public final class PodTopologySpreadScore implements ScorePlugin {

    @Override
    public String name() {
        return "PodTopologySpread";
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        return pod.rules().podAffinity().spread().stream().anyMatch(one -> !one.required());
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        var feasible = CachedNode.of(nodes);
        List<SpreadConstraint> soft =
                pod.rules().podAffinity().spread().stream().filter(one -> !one.required()).toList();
        double[] rawScores = new double[feasible.size()];
        for (SpreadConstraint constraint : soft) {
            add(rawScores, TopologySpreadCounts.of(constraint, soft, pod, cluster), feasible);
        }
        long[] crowding = new long[rawScores.length];
        for (int i = 0; i < rawScores.length; i++) {
            crowding[i] = Math.round(rawScores[i]);
        }
        return withoutUnlabelled(DefaultTopologySpreadScore.normalize(crowding), soft, feasible);
    }

    private static void add(
            double[] rawScores, TopologySpreadCounts counts, List<CachedNode> feasible) {
        SpreadConstraint constraint = counts.constraint();
        double weight = Math.log(counts.byDomain().size() + 2);
        for (int i = 0; i < rawScores.length; i++) {
            @Nullable String domain = domainOf(feasible.get(i), constraint);
            if (domain != null) {
                rawScores[i] += counts.in(domain) * weight + (constraint.maxSkew() - 1);
            }
        }
    }

    /** Sets the score to 0 for each Node that lacks the topology label of a constraint. */
    private static long[] withoutUnlabelled(
            long[] scores, List<SpreadConstraint> soft, List<CachedNode> feasible) {
        for (int i = 0; i < scores.length; i++) {
            for (SpreadConstraint constraint : soft) {
                if (domainOf(feasible.get(i), constraint) == null) {
                    scores[i] = 0;
                }
            }
        }
        return scores;
    }

    private static @Nullable String domainOf(CachedNode node, SpreadConstraint constraint) {
        return node.description().labels().get(constraint.topologyKey());
    }
}
