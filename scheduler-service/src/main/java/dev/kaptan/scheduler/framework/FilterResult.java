package dev.kaptan.scheduler.framework;

import java.util.List;

/** What a filter says of one Node. */
public sealed interface FilterResult {

    FilterResult FEASIBLE = new Feasible();

    static FilterResult rejected(String reason) {
        return new Rejected(List.of(reason), true);
    }

    /** A rejection that stays whichever Pods leave the Node. */
    static FilterResult unresolvable(String reason) {
        return new Rejected(List.of(reason), false);
    }

    /** The Pod may go there. */
    record Feasible() implements FilterResult {}

    /**
     * The Pod may not go there.
     *
     * @param reasons for the user, worded like upstream's, to follow a count of Nodes
     * @param removalMayHelp whether the Pod might fit if other Pods left
     */
    record Rejected(List<String> reasons, boolean removalMayHelp) implements FilterResult {
        public Rejected {
            if (reasons.isEmpty()) {
                throw new IllegalArgumentException("a rejection needs a reason");
            }
            reasons = List.copyOf(reasons);
        }
    }
}
