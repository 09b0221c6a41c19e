package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelEvent;

import java.util.List;

/** One message received by a watcher. */
public sealed interface WatchDelivery {

    /** The time of arrival in nanoseconds of the history's clock. */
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

    /** The store cancelled the watch. A revision other than 0 names compaction as the reason. */
    record Canceled(long at, long compactRevision, String reason) implements WatchDelivery {}
}
