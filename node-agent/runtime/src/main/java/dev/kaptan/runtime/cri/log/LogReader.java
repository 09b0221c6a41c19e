package dev.kaptan.runtime.cri.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.LogSink.LogStream;
import dev.kaptan.runtime.adapter.LogFilters.LimitingLogSink;
import dev.kaptan.runtime.adapter.LogFilters.StopCopyException;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Copies a container log according to the log options. */
public final class LogReader {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The number of polls between two checks of whether the container is still running. */
    private static final int POLLS_PER_STATUS_CHECK = 5;

    private final Path log;
    private final LogOptions options;
    private final LogSink sink;
    private final Set<LogStream> midLine = EnumSet.noneOf(LogStream.class);

    private LogReader(Path log, LogOptions options, LogSink sink) {
        this.log = log;
        this.options = options;
        this.sink = sink;
    }

    /**
     * Copies the requested part of a log to the sink.
     *
     * @param mayStillWrite whether the container may still write; checked while waiting for new
     *     data
     */
    public static void copy(
            Path log, LogOptions options, LogSink sink, BooleanSupplier mayStillWrite)
            throws IOException, InterruptedException {
        Long limit = options.limitBytes();
        var logSink = new LimitingLogSink(sink, limit == null ? Long.MAX_VALUE : limit);
        try (var cursor = new LogCursor(log)) {
            var reader = new LogReader(log, options, logSink);
            reader.moveToTail(cursor);
            reader.copy(cursor, mayStillWrite);
        } catch (StopCopyException e) {
            return; // the caller requested the stop
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            throw new InterruptedException("interrupted while reading a log");
        }
    }

    /**
     * Returns a check that holds until a container has exited or is gone, and also while its engine
     * is unavailable.
     */
    public static BooleanSupplier untilExit(Supplier<@Nullable ContainerState> state) {
        return () -> {
            try {
                var current = state.get();
                return current != null && !(current instanceof ContainerState.Exited);
            } catch (ContainerRuntimeException e) {
                return e.kind() == ContainerRuntimeException.Kind.ENGINE_UNAVAILABLE;
            }
        };
    }

    private void moveToTail(LogCursor cursor) throws IOException {
        if (options.tailLines() == null) {
            return;
        }
        LogTail tail = LogTail.of(log, options.tailLines());
        if (tail.file() == null) {
            return;
        }
        cursor.moveTo(tail.file());
        for (long left = tail.skipped(); left > 0; ) {
            LogLine line = cursor.next();
            if (line == null) {
                return;
            }
            left -= line.complete() ? 1 : 0;
        }
    }

    private void copy(LogCursor cursor, BooleanSupplier mayStillWrite)
            throws IOException, InterruptedException {
        boolean ended = false;
        for (int pauses = 0; ; pauses++) {
            LogLine line = cursor.next();
            if (line != null) {
                write(line);
                pauses = -1;
                continue;
            }
            if (!options.follow() || (ended && pauses >= POLLS_PER_STATUS_CHECK)) {
                return;
            }
            if (!ended && pauses % POLLS_PER_STATUS_CHECK == 0 && !mayStillWrite.getAsBoolean()) {
                ended = true; // containerd writes its last lines a moment later
                pauses = 0;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void write(LogLine line) throws IOException {
        Instant since = options.since();
        if (since != null && line.isBefore(since)) {
            return;
        }
        var text = new ByteArrayOutputStream(line.content().length + 40);
        if (options.timestamps() && !midLine.contains(line.stream())) {
            text.writeBytes((line.time() + " ").getBytes(US_ASCII));
        }
        text.writeBytes(line.content());
        if (line.complete()) {
            text.write('\n');
            midLine.remove(line.stream());
        } else {
            midLine.add(line.stream());
        }
        sink.write(text.toByteArray(), line.stream());
    }
}
