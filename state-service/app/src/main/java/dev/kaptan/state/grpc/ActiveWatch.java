package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.Event;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.watch.RangeWatch;

import java.util.ArrayList;
import java.util.List;

/** A watch and its position in the event history. Each belongs to one gRPC stream. */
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
     * Starts reading events at revision {@code from}. Returns false if the watch is already
     * reading, because it will then reach that revision anyway.
     */
    boolean startReading(long from) {
        if (isReading()) {
            return false;
        }
        next = from;
        return true;
    }

    /**
     * Returns the events for the next response, in order and without splitting a revision. If
     * {@link #isReading} is true afterwards, more events may follow. Throws {@link
     * dev.kaptan.state.mvcc.RequestRejectedException} if the events have been compacted.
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
