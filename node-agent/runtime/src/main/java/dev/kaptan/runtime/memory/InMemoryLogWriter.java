package dev.kaptan.runtime.memory;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** Writes a log that is kept in memory to one reader. */
public final class InMemoryLogWriter {

    /** A log line and the time at which the container printed it. */
    public record Line(Instant time, String text) {}

    private final LogOptions options;
    private final LogSink sink;
    private long remainingBytes;
    private int position;

    /**
     * @param existingLines the length of the log, from which {@code tailLines} counts back
     */
    public InMemoryLogWriter(LogOptions options, LogSink sink, int existingLines) {
        this.options = options;
        this.sink = sink;
        remainingBytes = requireNonNullElse(options.limitBytes(), Long.MAX_VALUE);
        position =
                (int)
                        Math.max(
                                0,
                                existingLines
                                        - requireNonNullElse(options.tailLines(), Long.MAX_VALUE));
    }

    /** Writes the lines that are new since the last call; returns false at the byte limit. */
    boolean write(List<Line> log) throws IOException {
        return write(0, log);
    }

    /**
     * Like the other method, for a log that has lost its first lines.
     *
     * @param dropped how many it has lost
     */
    public boolean write(int dropped, List<Line> log) throws IOException {
        var text = new StringBuilder();
        for (var line : log.subList(Math.max(0, position - dropped), log.size())) {
            if (options.since() == null || !line.time().isBefore(options.since())) {
                text.append(options.timestamps() ? line.time() + " " : "")
                        .append(line.text())
                        .append('\n');
            }
        }
        position = dropped + log.size();
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        int length = (int) Math.min(bytes.length, remainingBytes);
        if (length > 0) {
            sink.write(Arrays.copyOf(bytes, length), LogSink.LogStream.STDOUT);
        }
        remainingBytes -= length;
        return remainingBytes > 0;
    }
}
