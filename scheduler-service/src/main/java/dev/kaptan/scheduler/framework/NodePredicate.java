package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.NodeInfo;

/** A filter plugin prepared for one Pod, applied to each Node. */
@FunctionalInterface
public interface NodePredicate {
    FilterResult check(NodeInfo node);

    /**
     * Rejects all Nodes for a Pod-level reason, like a failed {@code PreFilter} upstream. No other
     * filter runs.
     *
     * @param reason the user-facing message, worded as upstream's
     */
    record RejectAll(String reason) implements NodePredicate {
        @Override
        public FilterResult check(NodeInfo node) {
            return FilterResult.unresolvable(reason);
        }
    }
}
