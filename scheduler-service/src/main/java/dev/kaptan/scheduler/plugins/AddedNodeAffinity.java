package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import java.util.List;
import java.util.Set;

/** Restricts all Pods of a profile to the Nodes that its {@code addedAffinity} requires. */
public final class AddedNodeAffinity implements FilterPlugin {
    private static final FilterResult REJECTED =
            FilterResult.unresolvable("node(s) didn't match scheduler-enforced node affinity");

    private final List<ParsedNodeSelectorTerm> terms;

    /**
     * Creates the filter.
     *
     * @param terms the node selector terms, one of which must match
     */
    public AddedNodeAffinity(List<ParsedNodeSelectorTerm> terms) {
        this.terms = List.copyOf(terms);
    }

    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        return node ->
                terms.stream().anyMatch(term -> term.matches(CachedNode.of(node).description()))
                        ? FilterResult.FEASIBLE
                        : REJECTED;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_LABELS_CHANGED);
    }
}
