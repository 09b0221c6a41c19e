package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.model.PodInfo;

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
    public NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        return node ->
                terms.stream().anyMatch(term -> term.matches(node.description()))
                        ? FilterResult.FEASIBLE
                        : REJECTED;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_LABELS_CHANGED);
    }
}
