package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.Event;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.watch.RangeWatch;

import java.util.ArrayList;
import java.util.List;

/** A watch and the revision up to which its client has received events. Used by one stream only. */
final class ActiveWatch {

    private static final long NOT_READING = 0;

    /**
     * The target size of a watch response. A revision is never split, so a response may be larger.
     */
    private static final int RESPONSE_BYTES = 512 * 1024;

    private final long id;
    private final RangeWatch watch;
    private final WatchSpec spec;
    private long next = NOT_READING;
    private boolean quiet = true;

    ActiveWatch(long id, RangeWatch watch, WatchSpec spec) {
        this.id = id;
        this.watch = watch;
        this.spec = spec;
    }

    long id() {
        return id;
    }

    RangeWatch watch() {
        return watch;
    }

    WatchSpec spec() {
        return spec;
    }

    boolean isReading() {
        return next != NOT_READING;
    }

    boolean getAndResetQuiet() {
        boolean was = quiet;
        quiet = true;
        return was;
    }

    /**
     * Starts reading events at the revision. Returns false if a read is in progress, which will
     * reach the revision anyway.
     */
    boolean startReading(long from) {
        if (isReading()) {
            return false;
        }
        next = from;
        return true;
    }

    /**
     * Returns the events for the next response, as complete revisions in order; {@link #isReading}
     * indicates whether more may follow. Throws {@link
     * dev.kaptan.state.mvcc.RequestRejectedException} if they have been compacted.
     */
    List<Event> read(MvccStore store, long upTo) {
        var events = new ArrayList<Event>();
        long[] bytes = {0};
        while (next <= upTo && bytes[0] < RESPONSE_BYTES) {
            store.events(
                    next,
                    event -> {
                        if (spec.matches(event)) {
                            var encoded = KvResponseFactory.event(event, spec.previous());
                            bytes[0] += encoded.getSerializedSize();
                            events.add(encoded);
                        }
                    });
            next++;
        }
        if (next > upTo) {
            next = NOT_READING;
        }
        quiet &= events.isEmpty();
        return events;
    }
}
