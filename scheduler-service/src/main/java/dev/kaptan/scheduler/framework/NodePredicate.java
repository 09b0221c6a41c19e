package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.NodeInfo;

/** A filter made ready for one Pod. */
@FunctionalInterface
public interface NodePredicate {
    FilterResult fits(NodeInfo node);

    /**
     * Refuses every Node alike, for a reason that is the Pod's. Upstream's {@code PreFilter}
     * plugins answer so; no other filter is asked then.
     *
     * @param reason for the user, worded like upstream's
     */
    record RejectAll(String reason) implements NodePredicate {
        @Override
        public FilterResult fits(NodeInfo node) {
            return FilterResult.unresolvable(reason);
        }
    }
}
