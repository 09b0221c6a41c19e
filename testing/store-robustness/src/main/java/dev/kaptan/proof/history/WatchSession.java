package dev.kaptan.proof.history;

import dev.kaptan.proof.model.Change;
import dev.kaptan.proof.model.Span;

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
        Span span,
        long start,
        Filter filter,
        boolean previous,
        long complete,
        List<Delivery> deliveries) {

    public WatchSession {
        deliveries = List.copyOf(deliveries);
    }

    /** Whether the watch covers the change. */
    public boolean wants(Change change) {
        return span.contains(change.key())
                && switch (filter) {
                    case NONE -> true;
                    case NO_PUT -> change instanceof Change.Removed;
                    case NO_DELETE -> change instanceof Change.Written;
                };
    }

    /** The change as this watch must deliver it. */
    public Change view(Change change) {
        return previous ? change : change.withoutPrevious();
    }

    /** Whether it receives every change of the store, so that others can be checked against it. */
    public boolean seesAll() {
        return span.equals(Span.ALL) && filter == Filter.NONE;
    }

    @Override
    public String toString() {
        return "watch %s at %s of %s from %d".formatted(watcher, member, span, start);
    }

    /** The filters of a watch. */
    public enum Filter {
        NONE,
        NO_PUT,
        NO_DELETE
    }
}
