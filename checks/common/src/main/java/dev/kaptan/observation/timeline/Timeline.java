package dev.kaptan.observation.timeline;

import dev.kaptan.cluster.intercept.Author;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The most recent writes, rejections and faults of a cluster, in order. Thread-safe. */
public final class Timeline {

    /** The client of a request that a simulated node could not serve, such as an exec. */
    public static final String NODES = "nodes";

    private static final int CAPACITY = 20_000;

    private final InstantSource clock;
    private final Deque<TimelineEntry> entries = new ArrayDeque<>();
    private long position;

    public Timeline(InstantSource clock) {
        this.clock = clock;
    }

    public void note(String client, String text) {
        add(new TimelineEntry.Note(clock.instant(), client, text));
    }

    public void unchanged(String client, String request) {
        add(new TimelineEntry.Unchanged(clock.instant(), client, request));
    }

    public void rejected(String client, String request, int code, String message) {
        add(new TimelineEntry.Rejected(clock.instant(), client, request, code, message));
    }

    void write(
            Author author,
            long revision,
            String key,
            byte @Nullable [] before,
            byte @Nullable [] after) {
        author.markWritten();
        add(new TimelineEntry.Write(clock.instant(), author, revision, key, before, after));
    }

    private synchronized void add(TimelineEntry entry) {
        if (entries.size() == CAPACITY) {
            entries.removeFirst();
        }
        entries.addLast(entry);
        position++;
    }

    /** Returns the number of entries that were ever added. */
    public synchronized long position() {
        return position;
    }

    /** Returns the retained entries from a position on. */
    public synchronized List<TimelineEntry> since(long from) {
        return from >= position
                ? List.of()
                : entries.stream().skip(Math.max(0, from - (position - entries.size()))).toList();
    }
}
