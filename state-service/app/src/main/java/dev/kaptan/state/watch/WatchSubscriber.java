package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The consumer of any number of watches. It is signalled when events are pending, and then collects
 * the pending reads.
 */
public final class WatchSubscriber implements AutoCloseable {

    private final WatchHub hub;
    private final Runnable signal;

    /** Both sets are guarded by the hub's lock. */
    private final Set<RangeWatch> watches = new LinkedHashSet<>();

    private final Set<RangeWatch> marked = new LinkedHashSet<>();

    WatchSubscriber(WatchHub hub, Runnable signal) {
        this.hub = hub;
        this.signal = signal;
    }

    /**
     * The reads that are pending for a subscriber.
     *
     * @param upTo the last revision to read; every event up to it is accounted for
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

    /** Returns and clears the reads that became pending since the last call. */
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
     * Marks the revision as pending and returns whether the watch had none before. Called with the
     * hub's lock held.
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
