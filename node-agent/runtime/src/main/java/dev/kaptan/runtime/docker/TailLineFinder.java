package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Finds the timestamp at which the last N lines of a log start, for {@code tailLines}. It receives
 * the log's last messages.
 */
final class TailLineFinder implements LogSink {

    /**
     * The possible start of a line.
     *
     * @param certain false for the first message of a stream, which may continue an earlier line
     */
    private record LineStart(Instant time, boolean certain) {}

    private final long lineCount;
    private final long requestedMessages;
    private final Deque<LineStart> starts = new ArrayDeque<>();
    private final Map<LogStream, Boolean> endedLine = new EnumMap<>(LogStream.class);
    private long messages;

    /**
     * Creates the finder.
     *
     * @param lineCount the number of lines to find, at least one
     * @param requestedMessages the number of messages requested from Docker; receiving fewer means
     *     that the whole log was read
     */
    TailLineFinder(long lineCount, long requestedMessages) {
        this.lineCount = lineCount;
        this.requestedMessages = requestedMessages;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        messages++;
        Boolean ended = endedLine.put(stream, LogTimestamps.endsLine(message));
        if (ended == null || ended) {
            starts.add(new LineStart(LogTimestamps.time(message), ended != null));
        }
        if (starts.size() > lineCount + LogStream.values().length) {
            starts.removeFirst();
        }
    }

    private boolean complete() {
        return messages < requestedMessages;
    }

    /** Returns whether enough messages were received to find the start of all requested lines. */
    boolean known() {
        return complete() || starts.stream().filter(LineStart::certain).count() >= lineCount;
    }

    long messages() {
        return messages;
    }

    /** Returns when the first of the requested lines started, or null for an empty log. */
    @Nullable Instant first() {
        var known = starts.stream().filter(start -> complete() || start.certain()).toList();
        int skipped = (int) Math.max(0, known.size() - lineCount);
        return known.isEmpty() ? null : known.get(skipped).time();
    }

    /** Returns when the last line started, or null for an empty log. */
    @Nullable Instant last() {
        return starts.isEmpty() ? null : starts.getLast().time();
    }
}
