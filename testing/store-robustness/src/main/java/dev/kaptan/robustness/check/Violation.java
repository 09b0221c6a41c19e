package dev.kaptan.robustness.check;

/** A violated guarantee with its evidence. */
public record Violation(Kind kind, String text) {

    /** The kind of violation. */
    public enum Kind {
        /** Two writes were acknowledged with the same revision. */
        TWO_WRITERS,
        /** No request explains a change, or a request took effect twice. */
        UNEXPLAINED_REVISION,
        /** A revision exists without a change. */
        MISSING_REVISION,
        /** A response contradicts the state at its revision. */
        WRONG_RESPONSE,
        /** A request was rejected for a reason that did not apply. */
        WRONG_REJECTION,
        /** A call returned an older state than one that a client had seen before the call began. */
        STALE,
        /** A lease expired too early, or was used after it ended. */
        LEASE,
        /** A watch delivered events out of order or twice. */
        WATCH_ORDER,
        /** A watch missed an event. */
        WATCH_GAP,
        /** A watch delivered only part of a revision. */
        WATCH_SPLIT,
        /** A watch delivered a wrong event. */
        WATCH_EVENT,
        /** A progress notification preceded an event that it covers. */
        WATCH_BOOKMARK,
        /** The store cancelled a watch with a compaction error that no compaction justifies. */
        WATCH_CANCEL
    }

    @Override
    public String toString() {
        return kind + ": " + text;
    }
}
