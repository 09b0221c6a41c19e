package dev.kaptan.proof.history;

import dev.kaptan.proof.model.Change;

import java.util.List;

/** One message received by a watcher. */
public sealed interface Delivery {

    /** The time of arrival in nanoseconds of the history's clock. */
    long at();

    /** The store created the watch at this revision. */
    record Created(long at, long revision) implements Delivery {}

    record Events(long at, List<Change> changes) implements Delivery {
        public Events {
            changes = List.copyOf(changes);
        }
    }

    /** A progress notification: all events up to this revision have been delivered. */
    record Progress(long at, long revision) implements Delivery {}

    /** The store cancelled the watch. A revision other than 0 names compaction as the reason. */
    record Canceled(long at, long compactRevision, String reason) implements Delivery {}
}
