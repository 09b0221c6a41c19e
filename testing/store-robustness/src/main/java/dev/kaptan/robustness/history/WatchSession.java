package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelEvent;

import java.util.List;

/**
 * One watch from its creation until the store or a lost connection ends it. A watcher resumes in a
 * new session, from the revision after the last one it received.
 *
 * @param start first requested revision, or 0 for changes after the creation
 * @param complete revision up to which the watcher must have received everything; 0 if unchecked
 */
public record WatchSession(
        String watcher,
        String member,
        KeySpan span,
        long start,
        EventFilter filter,
        boolean previous,
        long complete,
        List<WatchDelivery> deliveries) {

    public WatchSession {
        deliveries = List.copyOf(deliveries);
    }

    /** Returns whether the watch covers the change. */
    public boolean matches(ModelEvent modelEvent) {
        return span.contains(modelEvent.key())
                && switch (filter) {
                    case NONE -> true;
                    case NO_PUT -> modelEvent instanceof ModelEvent.Removed;
                    case NO_DELETE -> modelEvent instanceof ModelEvent.Written;
                };
    }

    /** Returns the change as this watch must deliver it. */
    public ModelEvent asDelivered(ModelEvent modelEvent) {
        return previous ? modelEvent : modelEvent.withoutPrevious();
    }

    /**
     * Returns whether the watch receives every change in the store, so that others can be checked
     * against it.
     */
    public boolean coversAllKeys() {
        return span.equals(KeySpan.ALL) && filter == EventFilter.NONE;
    }

    @Override
    public String toString() {
        return "watch %s at %s of %s from %d".formatted(watcher, member, span, start);
    }

    /** The event filter of a watch. */
    public enum EventFilter {
        NONE,
        NO_PUT,
        NO_DELETE
    }
}
