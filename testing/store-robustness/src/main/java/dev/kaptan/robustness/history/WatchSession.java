package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelEvent;

import java.util.List;

/**
 * One watch, from its creation until the store or a lost connection ends it. The watcher then
 * resumes in a new session, after the last revision that it received.
 *
 * @param start the first requested revision, or 0 for changes after the watch's creation
 * @param complete the revision up to which the watcher must have received all events, or 0 to skip
 *     this check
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

    /** Returns whether the event matches this watch's key range and filter. */
    public boolean matches(ModelEvent modelEvent) {
        return span.contains(modelEvent.key())
                && switch (filter) {
                    case NONE -> true;
                    case NO_PUT -> modelEvent instanceof ModelEvent.Removed;
                    case NO_DELETE -> modelEvent instanceof ModelEvent.Written;
                };
    }

    /** Returns the event as this watch must deliver it: with a previous value only if requested. */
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
