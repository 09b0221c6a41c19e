package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.List;

/**
 * Scores places by the preferred affinities of the Pod and of the Pods already there. A required
 * affinity of theirs counts as a preference of weight 1 (upstream's hardPodAffinityWeight).
 */
public final class InterPodAffinityScore implements ScorePlugin {
    private static final List<AffinityTerm.Weighted> NONE = List.of();

    private final int hardWeight;
    private final boolean ignoresPreferences;

    public InterPodAffinityScore() {
        this(1, false);
    }

    /**
     * @param hardWeight how much a required affinity of a Pod that is there counts
     * @param ignoresPreferences whether the preferences of such Pods do not count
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
    public boolean concerns(PodInfo pod, ClusterSnapshot cluster) {
        return !pod.rules().neighbours().preferred().isEmpty() || !cluster.residents().isEmpty();
    }

    @Override
    public long[] rate(PodInfo pod, List<NodeInfo> feasible, ClusterSnapshot cluster) {
        var places = new TopologyScores();
        addOwn(pod.rules().neighbours(), cluster, places);
        addTheirs(pod, cluster, places);
        long[] sums = new long[feasible.size()];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = places.of(feasible.get(i).description());
        }
        return stretched(sums);
    }

    private static void addOwn(PodAffinityTerms wishes, ClusterSnapshot cluster, TopologyScores places) {
        NodeTable nodes = cluster.nodes();
        for (int i = 0; i < nodes.size() && !wishes.preferred().isEmpty(); i++) {
            NodeInfo node = nodes.get(i);
            for (PodInfo other : node.pods()) {
                for (AffinityTerm.Weighted preferred : wishes.preferred()) {
                    AffinityTerm term = preferred.term();
                    if (term.matches(other, cluster.namespaceLabels())) {
                        places.add(term.topologyKey(), node.description(), preferred.weight());
                    }
                }
            }
        }
    }

    private void addTheirs(PodInfo pod, ClusterSnapshot cluster, TopologyScores places) {
        for (ClusterSnapshot.PodOnNode resident : cluster.residents()) {
            PodAffinityTerms theirs = resident.pod().rules().neighbours();
            for (AffinityTerm.Weighted preferred : ignoresPreferences ? NONE : theirs.preferred()) {
                addIfMeant(preferred.term(), preferred.weight(), pod, resident, cluster, places);
            }
            for (AffinityTerm required : theirs.near()) {
                addIfMeant(required, hardWeight, pod, resident, cluster, places);
            }
        }
    }

    private static void addIfMeant(
            AffinityTerm term,
            int weight,
            PodInfo pod,
            ClusterSnapshot.PodOnNode resident,
            ClusterSnapshot cluster,
            TopologyScores places) {
        if (term.matches(pod, cluster.namespaceLabels())) {
            places.add(term.topologyKey(), resident.node(), weight);
        }
    }

    /** The least becomes 0, the most 100; all 0 where they are equal, as upstream does. */
    private static long[] stretched(long[] sums) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (long sum : sums) {
            least = Math.min(least, sum);
            most = Math.max(most, sum);
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] = most == least ? 0 : BEST * (sums[i] - least) / (most - least);
        }
        return sums;
    }
}
