package dev.kaptan.state.mvcc;

import java.util.Arrays;
import java.util.List;

/**
 * Holds every revision since the last compaction, without gaps. Safe for one writer and any number
 * of readers, because a revision is stored before {@code last} makes it visible.
 */
final class RevisionHistory implements RevisionSource {

    /** The retained revisions. Revision n is at {@code slots[n - base]}. */
    private record RevisionWindow(long base, Revision[] slots) {}

    private volatile RevisionWindow window;
    private volatile long last;
    private long heapBytes;

    RevisionHistory(Revision first) {
        var slots = new Revision[64];
        slots[0] = first;
        window = new RevisionWindow(first.number(), slots);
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
        var seen = window;
        if (number < seen.base) {
            throw new RequestRejectedException(RequestRejectedException.Reason.COMPACTED);
        }
        return seen.slots[Math.toIntExact(number - seen.base)];
    }

    /**
     * Returns the retained revisions up to {@code number}, which must already exist. Throws {@link
     * RequestRejectedException} if that revision has been compacted.
     */
    List<Revision> upTo(long number) {
        var seen = window;
        if (number < seen.base) {
            throw new RequestRejectedException(RequestRejectedException.Reason.COMPACTED);
        }
        return List.of(Arrays.copyOf(seen.slots, Math.toIntExact(number - seen.base) + 1));
    }

    void append(Revision revision) {
        int slot = Math.toIntExact(revision.number() - window.base);
        if (slot == window.slots.length) {
            window = new RevisionWindow(window.base, Arrays.copyOf(window.slots, slot * 2));
        }
        window.slots[slot] = revision;
        heapBytes += revision.heapBytes();
        last = revision.number();
    }

    /**
     * Discards the revisions below {@code number}. The events of revision {@code number} lose their
     * previous values.
     */
    void compact(long number) {
        int dropped = Math.toIntExact(number - window.base);
        int kept = Math.toIntExact(last - number) + 1;
        var slots =
                Arrays.copyOfRange(window.slots, dropped, dropped + Math.max(64, kept + kept / 2));
        for (int slot = 1; slot <= dropped; slot++) {
            heapBytes -= window.slots[slot].heapBytes();
        }
        slots[0] = slots[0].withoutPrevious();
        window = new RevisionWindow(number, slots);
    }
}
