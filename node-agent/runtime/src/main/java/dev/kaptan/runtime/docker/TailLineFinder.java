package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/** Finds out when the last lines of a log began. Takes its last messages with their times. */
final class TailLineFinder implements LogSink {

    /**
     * @param certain false for the first message of a stream, which may go on with a line that
     *     began before
     */
    private record LineStart(Instant time, boolean certain) {}

    private final long wanted;
    private final long asked;
    private final Deque<LineStart> starts = new ArrayDeque<>();
    private final Map<LogStream, Boolean> endedLine = new EnumMap<>(LogStream.class);
    private long messages;

    /**
     * @param wanted number of lines, at least one
     * @param asked number of messages that the engine was asked for: fewer are the whole log
     */
    TailLineFinder(long wanted, long asked) {
        this.wanted = wanted;
        this.asked = asked;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        messages++;
        Boolean ended = endedLine.put(stream, LogTimestamps.endsLine(message));
        if (ended == null || ended) {
            starts.add(new LineStart(LogTimestamps.time(message), ended != null));
        }
        if (starts.size() > wanted + LogStream.values().length) {
            starts.removeFirst();
        }
    }

    private boolean complete() {
        return messages < asked;
    }

    /** Whether the beginnings are known without the messages before those seen. */
    boolean known() {
        return complete() || starts.stream().filter(LineStart::certain).count() >= wanted;
    }

    long messages() {
        return messages;
    }

    /** When the first of the wanted lines began; null for an empty log. */
    @Nullable Instant first() {
        var known = starts.stream().filter(start -> complete() || start.certain()).toList();
        int skipped = (int) Math.max(0, known.size() - wanted);
        return known.isEmpty() ? null : known.get(skipped).time();
    }

    /** When the last line began; null for an empty log. */
    @Nullable Instant last() {
        return starts.isEmpty() ? null : starts.getLast().time();
    }
}
