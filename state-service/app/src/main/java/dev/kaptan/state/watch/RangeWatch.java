package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

/**
 * A watch on one key range. All events before {@code pending} have been delivered or do not match
 * it.
 */
public final class RangeWatch {

    static final long NONE_PENDING = Long.MAX_VALUE;

    private final KeyRange range;
    private final long firstRevision;

    /** Guarded by the hub's lock. */
    private long pending;

    RangeWatch(KeyRange range, long firstRevision, long pending) {
        this.range = range;
        this.firstRevision = firstRevision;
        this.pending = pending;
    }

    public KeyRange range() {
        return range;
    }

    /** Returns the later of the given revision and the watch's start revision. */
    long from(long revision) {
        return Math.max(revision, firstRevision);
    }

    boolean includes(long revision) {
        return revision >= firstRevision;
    }

    /** Marks a revision as pending. Returns whether nothing was pending before. */
    boolean mark(long revision) {
        boolean first = pending == NONE_PENDING;
        pending = Math.min(pending, revision);
        return first;
    }

    long take() {
        long taken = pending;
        pending = NONE_PENDING;
        return taken;
    }
}
