package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.SchedulingConstraints;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Filters for Nodes that match the node selector and one of the required node affinity terms. */
public final class NodeAffinity implements FilterPlugin {

    private static final FilterResult REJECTED =
            FilterResult.unresolvable("node(s) didn't match Pod's node affinity/selector");

    /**
     * The rejection for a Node that a {@code metadata.name} field requirement excludes, as for
     * DaemonSet Pods.
     */
    private static final FilterResult NOT_NAMED =
            FilterResult.unresolvable("node(s) didn't satisfy plugin(s) [NodeAffinity]");

    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        SchedulingConstraints rules = pod.rules();
        return rules.nodeSelector().isEmpty() && rules.requiredTerms() == null
                ? null
                : node -> fits(pod, CachedNode.of(node));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
        SchedulingConstraints rules = pod.rules();
        boolean matches =
                selects(rules.nodeSelector(), node.description())
                        && oneMatches(rules.requiredTerms(), node.description());
        if (matches) {
            return FilterResult.FEASIBLE;
        }
        return isNamed(rules.requiredTerms(), node.description()) ? REJECTED : NOT_NAMED;
    }

    private static boolean isNamed(
            @Nullable List<ParsedNodeSelectorTerm> terms, NodeDescription node) {
        return terms == null
                || terms.isEmpty()
                || terms.stream().anyMatch(term -> term.matchesFields(node));
    }

    private static boolean selects(Map<String, String> selector, NodeDescription node) {
        return node.labels().entrySet().containsAll(selector.entrySet());
    }

    private static boolean oneMatches(
            @Nullable List<ParsedNodeSelectorTerm> terms, NodeDescription node) {
        return terms == null || terms.stream().anyMatch(term -> term.matches(node));
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_LABELS_CHANGED);
    }
}
