package dev.kaptan.plugin.scheduler;

import java.util.List;

/** The result of a filter plugin for one Node. */
public sealed interface FilterResult {

    /** The Node passes the filter. */
    FilterResult FEASIBLE = new Feasible();

    /**
     * Returns a rejection that preemption may resolve (upstream's {@code Unschedulable}).
     *
     * @param reason follows the number of Nodes in the Pod's condition: {@code 0/3 nodes are
     *     available: 3 REASON}
     */
    static FilterResult rejected(String reason) {
        return new Rejected(List.of(reason), true);
    }

    /**
     * Returns a rejection that preemption cannot resolve (upstream's {@code
     * UnschedulableAndUnresolvable}).
     */
    static FilterResult unresolvable(String reason) {
        return new Rejected(List.of(reason), false);
    }

    /** The Node passes the filter. */
    record Feasible() implements FilterResult {}

    /**
     * The Node fails the filter.
     *
     * @param reasons user-facing messages in upstream's wording, such as "Insufficient cpu"
     * @param preemptionMayHelp whether evicting other Pods might make the Pod fit
     */
    record Rejected(List<String> reasons, boolean preemptionMayHelp) implements FilterResult {
        /** Copies the reasons, and rejects an empty list with an IllegalArgumentException. */
        public Rejected {
            if (reasons.isEmpty()) {
                throw new IllegalArgumentException("a rejection needs a reason");
            }
            reasons = List.copyOf(reasons);
        }
    }
}
