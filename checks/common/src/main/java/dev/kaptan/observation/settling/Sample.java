package dev.kaptan.observation.settling;

import dev.kaptan.observation.timeline.TimelineEntry;

import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * What an observer has seen since its previous sample.
 *
 * @param time of a monotonic clock
 * @param entries those that were added to the timeline
 */
public record Sample(Instant time, List<TimelineEntry> entries, Set<Signal> signals) {
    /** What the timeline does not show. */
    public enum Signal {
        /** The state differs from that of the previous sample in something that is compared. */
        STATE_CHANGED,
        /**
         * The state is the expected one. Without an expected state, neither this nor the next is
         * set.
         */
        GOAL_MET,
        GOAL_UNMET,
        /** A client has made a request, waits for a response, or must repeat a request. */
        CLIENT_REQUESTS,
        /** A client uses a CPU or waits for one. */
        CLIENT_COMPUTES,
        /** The cluster's components have work to do. */
        COMPONENTS_BUSY,
        /** A client cannot act, because it is starting or its events are withheld. */
        SUSPENDED
    }

    boolean has(Signal signal) {
        return signals.contains(signal);
    }
}
