package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps Pods near those they must be near, and apart from those either side must not be near. */
public final class InterPodAffinity implements FilterPlugin {

    private static final FilterResult NOT_NEAR =
            FilterResult.unresolvable("node(s) didn't match pod affinity rules");
    private static final FilterResult NOT_APART =
            FilterResult.rejected("node(s) didn't match pod anti-affinity rules");
    private static final FilterResult UNWELCOME =
            FilterResult.rejected("node(s) didn't satisfy existing pods anti-affinity rules");

    @Override
    public String name() {
        return "InterPodAffinity";
    }

    @Override
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        PodAffinityTerms wishes = pod.rules().neighbours();
        TopologyScores unwelcome = unwelcome(pod, cluster);
        if (wishes.near().isEmpty() && wishes.apart().isEmpty() && unwelcome.isEmpty()) {
            return null;
        }
        TopologyScores near = new TopologyScores();
        TopologyScores apart = new TopologyScores();
        collect(wishes, cluster, near, apart);
        boolean mayBeFirst = near.isEmpty() && matchesAll(wishes.near(), pod, cluster);
        return node -> {
            if (!isNear(wishes.near(), near, mayBeFirst, node)) {
                return NOT_NEAR;
            }
            if (!isApart(wishes.apart(), apart, node)) {
                return NOT_APART;
            }
            return unwelcome.of(node.description()) > 0 ? UNWELCOME : FilterResult.FEASIBLE;
        };
    }

    /** Places with a Pod that must not be near this one. */
    private static TopologyScores unwelcome(PodInfo pod, ClusterSnapshot cluster) {
        var unwelcome = new TopologyScores();
        for (ClusterSnapshot.PodOnNode resident : cluster.residents()) {
            for (AffinityTerm term : resident.pod().rules().neighbours().apart()) {
                if (term.matches(pod, cluster.namespaceLabels())) {
                    unwelcome.add(term.topologyKey(), resident.node(), 1);
                }
            }
        }
        return unwelcome;
    }

    private static void collect(PodAffinityTerms wishes, ClusterSnapshot cluster, TopologyScores near, TopologyScores apart) {
        if (wishes.near().isEmpty() && wishes.apart().isEmpty()) {
            return;
        }
        NodeTable nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            NodeInfo node = nodes.get(i);
            for (PodInfo other : node.pods()) {
                collect(wishes, cluster.namespaceLabels(), node, other, near, apart);
            }
        }
    }

    private static void collect(
            PodAffinityTerms wishes,
            Map<String, Map<String, String>> namespaceLabels,
            NodeInfo node,
            PodInfo other,
            TopologyScores near,
            TopologyScores apart) {
        boolean wanted =
                wishes.near().stream().allMatch(term -> term.matches(other, namespaceLabels));
        if (wanted) {
            wishes.near().forEach(term -> near.add(term.topologyKey(), node.description(), 1));
        }
        for (AffinityTerm term : wishes.apart()) {
            if (term.matches(other, namespaceLabels)) {
                apart.add(term.topologyKey(), node.description(), 1);
            }
        }
    }

    /** The first Pod of a group that wants to stand together cannot wait for itself. */
    private static boolean isNear(
            List<AffinityTerm> terms, TopologyScores near, boolean mayBeFirst, NodeInfo node) {
        for (AffinityTerm term : terms) {
            boolean hasKey = node.description().labels().containsKey(term.topologyKey());
            boolean hasMatch = near.of(term.topologyKey(), node.description()) > 0;
            if (!hasKey || (!hasMatch && !mayBeFirst)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isApart(List<AffinityTerm> terms, TopologyScores apart, NodeInfo node) {
        for (AffinityTerm term : terms) {
            if (apart.of(term.topologyKey(), node.description()) > 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean matchesAll(List<AffinityTerm> terms, PodInfo pod, ClusterSnapshot cluster) {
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
