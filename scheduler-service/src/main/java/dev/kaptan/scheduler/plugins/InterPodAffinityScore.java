package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodAffinityTerms;

import java.util.List;

/**
 * Scores topology domains by the preferred affinity terms of the Pod and of existing Pods. By
 * default an existing Pod's required affinity counts with weight 1 (upstream's {@code
 * hardPodAffinityWeight}).
 */
public final class InterPodAffinityScore implements ScorePlugin {
    private static final List<AffinityTerm.Weighted> NONE = List.of();

    private final int hardWeight;
    private final boolean ignoresPreferences;

    public InterPodAffinityScore() {
        this(1, false);
    }

    /**
     * Creates the plugin.
     *
     * @param hardWeight the weight of an existing Pod's required affinity
     * @param ignoresPreferences whether to ignore the preferred terms of existing Pods
     */
    public InterPodAffinityScore(int hardWeight, boolean ignoresPreferences) {
        this.hardWeight = hardWeight;
        this.ignoresPreferences = ignoresPreferences;
    }

    @Override
    public String name() {
        return "InterPodAffinity";
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        return !pod.rules().podAffinity().preferred().isEmpty()
                || !cluster.podsWithAffinity().isEmpty();
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        var feasible = CachedNode.of(nodes);
        var topologyScores = new TopologyDomainWeights();
        addIncomingPodTerms(pod.rules().podAffinity(), cluster, topologyScores);
        addExistingPodTerms(pod, cluster, topologyScores);
        long[] sums = new long[feasible.size()];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = topologyScores.of(feasible.get(i).description());
        }
        return normalize(sums);
    }

    private static void addIncomingPodTerms(
            PodAffinityTerms affinityTerms,
            ClusterSnapshot cluster,
            TopologyDomainWeights topologyScores) {
        NodeTable nodes = cluster.nodes();
        for (int i = 0; i < nodes.size() && !affinityTerms.preferred().isEmpty(); i++) {
            CachedNode node = nodes.get(i);
            for (CachedPod other : node.pods()) {
                for (AffinityTerm.Weighted preferred : affinityTerms.preferred()) {
                    AffinityTerm term = preferred.term();
                    if (term.matches(other, cluster.namespaceLabels())) {
                        topologyScores.add(
                                term.topologyKey(), node.description(), preferred.weight());
                    }
                }
            }
        }
    }

    private void addExistingPodTerms(
            CachedPod pod, ClusterSnapshot cluster, TopologyDomainWeights topologyScores) {
        for (ClusterSnapshot.PodOnNode resident : cluster.podsWithAffinity()) {
            PodAffinityTerms theirs = resident.pod().rules().podAffinity();
            for (AffinityTerm.Weighted preferred : ignoresPreferences ? NONE : theirs.preferred()) {
                addIfMatches(
                        preferred.term(),
                        preferred.weight(),
                        pod,
                        resident,
                        cluster,
                        topologyScores);
            }
            for (AffinityTerm required : theirs.requiredAffinity()) {
                addIfMatches(required, hardWeight, pod, resident, cluster, topologyScores);
            }
        }
    }

    private static void addIfMatches(
            AffinityTerm term,
            int weight,
            CachedPod pod,
            ClusterSnapshot.PodOnNode resident,
            ClusterSnapshot cluster,
            TopologyDomainWeights topologyScores) {
        if (term.matches(pod, cluster.namespaceLabels())) {
            topologyScores.add(term.topologyKey(), resident.node(), weight);
        }
    }

    /** Maps the minimum to 0 and the maximum to 100. Equal scores all become 0, as upstream. */
    private static long[] normalize(long[] sums) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (long sum : sums) {
            least = Math.min(least, sum);
            most = Math.max(most, sum);
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] = most == least ? 0 : MAX_SCORE * (sums[i] - least) / (most - least);
        }
        return sums;
    }
}
