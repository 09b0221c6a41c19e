package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodAffinityTerms;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Enforces required Pod affinity and anti-affinity, including the anti-affinity of existing Pods.
 */
public final class InterPodAffinity implements FilterPlugin {

    private static final FilterResult AFFINITY_MISMATCH =
            FilterResult.unresolvable("node(s) didn't match pod affinity rules");
    private static final FilterResult ANTI_AFFINITY_MISMATCH =
            FilterResult.rejected("node(s) didn't match pod anti-affinity rules");
    private static final FilterResult EXISTING_ANTI_AFFINITY_MISMATCH =
            FilterResult.rejected("node(s) didn't satisfy existing pods anti-affinity rules");

    @Override
    public String name() {
        return "InterPodAffinity";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        PodAffinityTerms affinityTerms = pod.rules().podAffinity();
        TopologyDomainWeights existingAntiAffinity = existingAntiAffinityCounts(pod, cluster);
        if (affinityTerms.requiredAffinity().isEmpty()
                && affinityTerms.requiredAntiAffinity().isEmpty()
                && existingAntiAffinity.isEmpty()) {
            return null;
        }
        TopologyDomainWeights affinityCounts = new TopologyDomainWeights();
        TopologyDomainWeights antiAffinityCounts = new TopologyDomainWeights();
        collect(affinityTerms, cluster, affinityCounts, antiAffinityCounts);
        boolean mayBeFirst =
                affinityCounts.isEmpty()
                        && matchesAll(affinityTerms.requiredAffinity(), pod, cluster);
        return node -> {
            if (!satisfiesAffinity(
                    affinityTerms.requiredAffinity(),
                    affinityCounts,
                    mayBeFirst,
                    CachedNode.of(node))) {
                return AFFINITY_MISMATCH;
            }
            if (!satisfiesAntiAffinity(
                    affinityTerms.requiredAntiAffinity(),
                    antiAffinityCounts,
                    CachedNode.of(node))) {
                return ANTI_AFFINITY_MISMATCH;
            }
            return existingAntiAffinity.of(CachedNode.of(node).description()) > 0
                    ? EXISTING_ANTI_AFFINITY_MISMATCH
                    : FilterResult.FEASIBLE;
        };
    }

    /** Returns the topology domains with an existing Pod whose anti-affinity matches this Pod. */
    private static TopologyDomainWeights existingAntiAffinityCounts(
            CachedPod pod, ClusterSnapshot cluster) {
        var existingAntiAffinity = new TopologyDomainWeights();
        for (ClusterSnapshot.PodOnNode resident : cluster.podsWithAffinity()) {
            for (AffinityTerm term : resident.pod().rules().podAffinity().requiredAntiAffinity()) {
                if (term.matches(pod, cluster.namespaceLabels())) {
                    existingAntiAffinity.add(term.topologyKey(), resident.node(), 1);
                }
            }
        }
        return existingAntiAffinity;
    }

    private static void collect(
            PodAffinityTerms affinityTerms,
            ClusterSnapshot cluster,
            TopologyDomainWeights affinityCounts,
            TopologyDomainWeights antiAffinityCounts) {
        if (affinityTerms.requiredAffinity().isEmpty()
                && affinityTerms.requiredAntiAffinity().isEmpty()) {
            return;
        }
        NodeTable nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            CachedNode node = nodes.get(i);
            for (CachedPod other : node.pods()) {
                collect(
                        affinityTerms,
                        cluster.namespaceLabels(),
                        node,
                        other,
                        affinityCounts,
                        antiAffinityCounts);
            }
        }
    }

    private static void collect(
            PodAffinityTerms affinityTerms,
            Map<String, Map<String, String>> namespaceLabels,
            CachedNode node,
            CachedPod other,
            TopologyDomainWeights affinityCounts,
            TopologyDomainWeights antiAffinityCounts) {
        boolean matchesAffinity =
                affinityTerms.requiredAffinity().stream()
                        .allMatch(term -> term.matches(other, namespaceLabels));
        if (matchesAffinity) {
            affinityTerms
                    .requiredAffinity()
                    .forEach(term -> affinityCounts.add(term.topologyKey(), node.description(), 1));
        }
        for (AffinityTerm term : affinityTerms.requiredAntiAffinity()) {
            if (term.matches(other, namespaceLabels)) {
                antiAffinityCounts.add(term.topologyKey(), node.description(), 1);
            }
        }
    }

    /**
     * Returns whether the Node satisfies all required affinity terms. A Pod that matches its own
     * terms may be the first of its group and then needs no existing match.
     */
    private static boolean satisfiesAffinity(
            List<AffinityTerm> terms,
            TopologyDomainWeights affinityCounts,
            boolean mayBeFirst,
            CachedNode node) {
        for (AffinityTerm term : terms) {
            boolean hasKey = node.description().labels().containsKey(term.topologyKey());
            boolean hasMatch = affinityCounts.of(term.topologyKey(), node.description()) > 0;
            if (!hasKey || (!hasMatch && !mayBeFirst)) {
                return false;
            }
        }
        return true;
    }

    private static boolean satisfiesAntiAffinity(
            List<AffinityTerm> terms, TopologyDomainWeights antiAffinityCounts, CachedNode node) {
        for (AffinityTerm term : terms) {
            if (antiAffinityCounts.of(term.topologyKey(), node.description()) > 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean matchesAll(
            List<AffinityTerm> terms, CachedPod pod, ClusterSnapshot cluster) {
        return terms.stream().allMatch(term -> term.matches(pod, cluster.namespaceLabels()));
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return EnumSet.of(
                ClusterEvent.NODE_LABELS_CHANGED,
                ClusterEvent.POD_FREED,
                ClusterEvent.POD_ASSIGNED);
    }
}
