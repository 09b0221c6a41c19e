package dev.kaptan.state.mvcc;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * Holds every revision since the last compaction, without gaps. Safe for one writer and any number
 * of readers, because a revision is stored before {@code last} makes it visible.
 *
 * <p>It has the events of every revision, but the keys only of some, from which it derives the
 * others. Each revision's own tree would keep a path of nodes alive (ADR 127).
 */
final class RevisionHistory implements RevisionSource {

    /** A read of an old revision replays fewer events than this. */
    static final int EVENTS_PER_CHECKPOINT = 512;

    /**
     * The retained revisions. Revision n is at index {@code n - base}.
     *
     * @param checkpoints null except for the first revision and some others
     */
    private record RevisionWindow(
            long base, List<KeyEvent>[] events, @Nullable Revision[] checkpoints) {

        RevisionWindow from(int start, int length) {
            return new RevisionWindow(
                    base + start,
                    Arrays.copyOfRange(events, start, start + length),
                    Arrays.copyOfRange(checkpoints, start, start + length));
        }

        int slot(long number) {
            if (number < base) {
                throw new RequestRejectedException(RequestRejectedException.Reason.COMPACTED);
            }
            return Math.toIntExact(number - base);
        }

        Revision at(long number) {
            int slot = slot(number);
            int start = slot;
            while (checkpoints[start] == null) {
                start--;
            }
            var revision = checkpoints[start];
            for (int next = start + 1; next <= slot; next++) {
                revision = revision.next(events[next]);
            }
            return revision;
        }
    }

    private volatile RevisionWindow window;
    private volatile long last;
    private int sinceCheckpoint;
    private long heapBytes;

    @SuppressWarnings("unchecked") // an array of lists
    RevisionHistory(Revision first) {
        window =
                new RevisionWindow(
                        first.number(), (List<KeyEvent>[]) new List<?>[64], new Revision[64]);
        window.events[0] = first.events();
        window.checkpoints[0] = first;
        last = first.number();
    }

    long first() {
        return window.base;
    }

    long last() {
        return last;
    }

    /** Returns the approximate heap bytes retained only by old revisions. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns the revision with the given number, between {@link #first} and {@link #last}. */
    @Override
    public Revision at(long number) {
        return window.at(number);
    }

    /** Like {@link #at}, but returns only the events, in constant time. */
    List<KeyEvent> eventsAt(long number) {
        var seen = window;
        return seen.events[seen.slot(number)];
    }

    /**
     * Returns a snapshot of a state and the history up to it. Throws {@link
     * RequestRejectedException} if its revision has been compacted.
     */
    StoreSnapshot snapshotOf(MvccState state) {
        var seen = window;
        var later = Arrays.copyOfRange(seen.events, 1, seen.slot(state.head().number()) + 1);
        return new StoreSnapshot(state, seen.at(seen.base), List.of(later));
    }

    void append(Revision revision) {
        int slot = window.slot(revision.number());
        if (slot == window.events.length) {
            window = window.from(0, slot * 2);
        }
        window.events[slot] = revision.events();
        sinceCheckpoint += Math.max(1, revision.events().size());
        if (sinceCheckpoint >= EVENTS_PER_CHECKPOINT) {
            window.checkpoints[slot] = revision;
            sinceCheckpoint = 0;
        }
        heapBytes += heapBytes(revision.events());
        last = revision.number();
    }

    /**
     * Discards the revisions below {@code number}. The events of revision {@code number} lose their
     * previous values.
     */
    void compact(long number) {
        int dropped = window.slot(number);
        int kept = Math.toIntExact(last - number) + 1;
        for (int slot = 1; slot <= dropped; slot++) {
            heapBytes -= heapBytes(window.events[slot]);
        }
        var first = window.at(number).withoutPrevious();
        var compacted = window.from(dropped, Math.max(64, kept + kept / 2));
        compacted.events[0] = first.events();
        compacted.checkpoints[0] = first;
        window = compacted;
    }

    /** Returns the approximate bytes that a revision retains: old values, and some tree nodes. */
    private static long heapBytes(List<KeyEvent> events) {
        long weight = 64;
        for (var event : events) {
            var previous = event.previous();
            weight += 300 + (previous == null ? 0 : previous.heapBytes());
        }
        return weight;
    }
}
