package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelEvent;

import java.util.List;

/** One message received by a watcher. */
public sealed interface WatchDelivery {

    /** Returns the arrival time in nanoseconds on the history's clock. */
    long at();

    /** The store created the watch at this revision. */
    record Created(long at, long revision) implements WatchDelivery {}

    record Events(long at, List<ModelEvent> changes) implements WatchDelivery {
        public Events {
            changes = List.copyOf(changes);
        }
    }

    /** A progress notification: all events up to this revision have been delivered. */
    record Progress(long at, long revision) implements WatchDelivery {}

    /**
     * The store cancelled the watch. {@code compactRevision} is non-zero if compaction was the
     * cause.
     */
    record Canceled(long at, long compactRevision, String reason) implements WatchDelivery {}
}
