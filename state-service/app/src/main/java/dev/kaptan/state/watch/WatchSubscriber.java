package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A group of watches with one consumer. The consumer is signalled when there are new events, and
 * then calls {@link #take} to learn which watches must read them.
 */
public final class WatchSubscriber implements AutoCloseable {

    private final WatchHub hub;
    private final Runnable signal;

    /**
     * The subscriber's watches. This and the next set are guarded by the {@link WatchHub}'s lock.
     */
    private final Set<RangeWatch> watches = new LinkedHashSet<>();

    private final Set<RangeWatch> marked = new LinkedHashSet<>();

    WatchSubscriber(WatchHub hub, Runnable signal) {
        this.hub = hub;
        this.signal = signal;
    }

    /**
     * The watches of a subscriber that have unread events.
     *
     * @param upTo the last revision to read; the other watches have no unread events up to it
     */
    public record PendingReads(long upTo, List<PendingRead> reads) {}

    /** Indicates that {@code watch} must read from revision {@code from} (inclusive). */
    public record PendingRead(RangeWatch watch, long from) {}

    /**
     * Starts a watch.
     *
     * @param startRevision the first revision to deliver, or 0 for the next revision
     */
    public RangeWatch watch(KeyRange range, long startRevision) {
        return hub.locked(() -> {
            boolean past = startRevision > 0 && startRevision <= hub.published();
            var watch =
                    new RangeWatch(
                            range, startRevision, past ? startRevision : RangeWatch.NONE_PENDING);
            watches.add(watch);
            hub.index().add(watch, this);
            if (past) {
                marked.add(watch);
            }
            return watch;
        });
    }

    public void cancel(RangeWatch watch) {
        hub.locked(() -> {
            hub.index().remove(watch);
            marked.remove(watch);
            return watches.remove(watch);
        });
    }

    /** Returns the watches that have gained unread events since the last call. */
    public PendingReads take() {
        return hub.locked(() -> {
            var reads = new ArrayList<PendingRead>(marked.size());
            for (var watch : marked) {
                reads.add(new PendingRead(watch, watch.take()));
            }
            marked.clear();
            return new PendingReads(hub.published(), reads);
        });
    }

    @Override
    public void close() {
        hub.locked(() -> {
            watches.forEach(hub.index()::remove);
            watches.clear();
            marked.clear();
            return null;
        });
    }

    /**
     * Records that a revision has events for the watch. Returns true if it had no unread events
     * before. Called with the {@link WatchHub}'s lock held.
     */
    boolean mark(RangeWatch watch, long revision) {
        if (!watch.includes(revision)) {
            return false;
        }
        watch.mark(revision);
        return marked.add(watch);
    }

    void signal() {
        signal.run();
    }
}
