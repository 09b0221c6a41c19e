package dev.kaptan.plugin.scheduler;

/** A filter plugin prepared for one Pod, applied to each Node. */
@FunctionalInterface
public interface NodePredicate {

    /**
     * Returns whether the Node can run the Pod. It must have no side effects, and may be called for
     * Nodes that another filter rejects.
     */
    FilterResult filter(NodeInfo node);

    /**
     * Rejects all Nodes for a Pod-level reason, like a failed {@code PreFilter} upstream. No other
     * filter runs.
     *
     * @param reason the message in the Pod's {@code PodScheduled} condition
     */
    record RejectAll(String reason) implements NodePredicate {
        @Override
        public FilterResult filter(NodeInfo node) {
            return FilterResult.unresolvable(reason);
        }
    }
}
