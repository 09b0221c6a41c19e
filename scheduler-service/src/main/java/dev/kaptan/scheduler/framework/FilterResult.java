package dev.kaptan.scheduler.framework;

import java.util.List;

/** The result of a filter plugin for one Node. */
public sealed interface FilterResult {

    FilterResult FEASIBLE = new Feasible();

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
        public Rejected {
            if (reasons.isEmpty()) {
                throw new IllegalArgumentException("a rejection needs a reason");
            }
            reasons = List.copyOf(reasons);
        }
    }
}
