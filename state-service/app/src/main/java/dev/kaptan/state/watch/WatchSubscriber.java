package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.KeyRange;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A reader of any number of watches: it is signalled, and then takes what is due. */
public final class WatchSubscriber implements AutoCloseable {

    private final WatchHub hub;
    private final Runnable signal;

    /** Both guarded by the hub's lock. */
    private final Set<RangeWatch> watches = new LinkedHashSet<>();

    private final Set<RangeWatch> marked = new LinkedHashSet<>();

    WatchSubscriber(WatchHub hub, Runnable signal) {
        this.hub = hub;
        this.signal = signal;
    }

    /**
     * What has to be read.
     *
     * @param upTo read no revision beyond this; every event up to it is accounted for
     */
    public record PendingReads(long upTo, List<PendingRead> readings) {}

    /** {@code watch} has to read from revision {@code from} (inclusive) on. */
    public record PendingRead(RangeWatch watch, long from) {}

    /**
     * Starts a watch.
     *
     * @param startRevision the first revision of interest, 0 for whatever comes next
     */
    public RangeWatch watch(KeyRange range, long startRevision) {
        return hub.locked(() -> {
            boolean past = startRevision > 0 && startRevision <= hub.published();
            var watch = new RangeWatch(range, startRevision, past ? startRevision : RangeWatch.NOTHING);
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

    /** Takes what has become due since the last call. */
    public PendingReads take() {
        return hub.locked(() -> {
            var readings = new ArrayList<PendingRead>(marked.size());
            for (var watch : marked) {
                readings.add(new PendingRead(watch, watch.take()));
            }
            marked.clear();
            return new PendingReads(hub.published(), readings);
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

    /** Whether the watch has become due just now; called with the hub's lock held. */
    boolean mark(RangeWatch watch, long revision) {
        if (!watch.wants(revision)) {
            return false;
        }
        watch.mark(revision);
        return marked.add(watch);
    }

    void signal() {
        signal.run();
    }
}
