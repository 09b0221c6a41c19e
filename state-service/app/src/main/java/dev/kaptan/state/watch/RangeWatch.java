package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

/** A watch on one key range, with the first revision at which it has undelivered events. */
public final class RangeWatch {

    static final long NONE_PENDING = Long.MAX_VALUE;

    private final KeyRange range;
    private final long firstRevision;

    /** The first revision with undelivered events. Guarded by the {@link WatchHub}'s lock. */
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

    /**
     * Records that a revision has events for this watch. Returns true if it had no undelivered
     * events before.
     */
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
