package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;

import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.RuntimeFailure;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.adapter.LogFilters.Counting;
import dev.kaptan.runtime.adapter.LogFilters.Enough;
import dev.kaptan.runtime.http.EngineStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.Objects;

/** Logs by the engine's own reader, which knows about rotation. */
final class Logs {

    /** Messages read beyond the lines that are asked for; long lines have several. */
    private static final int MARGIN = 16;

    private final Engine engine;

    Logs(Engine engine) {
        this.engine = engine;
    }

    void read(String containerId, LogOptions options, LogSink sink) throws InterruptedException {
        InspectContainerResponse container = Inspections.find(engine, containerId);
        if (container == null) {
            throw RuntimeFailure.notFound(containerId);
        }
        boolean tty = Boolean.TRUE.equals(container.getConfig().getTty());
        Long limit = options.limitBytes();
        var counting = new Counting(sink, limit == null ? Long.MAX_VALUE : limit);
        try {
            write(containerId, tty, LogQuery.of(options), counting);
        } catch (Enough e) {
            return; // as the caller wanted it
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private void write(String id, boolean tty, LogQuery query, Counting sink) throws IOException {
        var lines = new WholeLines(sink, query.timestamps());
        if (query.follow()) {
            follow(id, tty, query.from(beginning(id, tty, query)), lines);
        } else if (query.tail() != null) {
            tail(id, tty, query, lines);
        } else if (query.timestamps()) {
            copy(id, tty, query, lines);
        } else {
            try (EngineStream stream = open(id, query)) {
                Frames.copy(stream.in(), tty, sink);
            }
        }
    }

    /**
     * Engines before 23.0 end a followed log when the container ends, though the reader may not
     * have come to the log's end: the rest is read afterwards.
     */
    private void follow(String id, boolean tty, LogQuery query, LogSink sink) throws IOException {
        var once = new OnceOnly(sink);
        copy(id, tty, query, once);
        LogQuery rest = query.withoutFollowing();
        copy(id, tty, rest.from(once.resumeFrom(query.since())), once);
    }

    /** What is written between the two readings is left out, unless it is more than the margin. */
    private void tail(String id, boolean tty, LogQuery query, LogSink sink) throws IOException {
        long lines = Objects.requireNonNull(query.tail());
        if (lines == 0) {
            return;
        }
        LineStarts starts = lineStarts(id, tty, query, lines);
        if (starts.first() == null) {
            return;
        }
        LogQuery last = query.from(starts.first()).last(starts.messages() + MARGIN);
        copy(id, tty, last, new FirstLines(sink, lines));
    }

    /** The instant that the wanted lines begin at. */
    private @Nullable Instant beginning(String id, boolean tty, LogQuery query) throws IOException {
        if (query.tail() == null) {
            return query.since();
        }
        LineStarts starts = lineStarts(id, tty, query, Math.max(1, query.tail()));
        Instant last = starts.last();
        if (last == null) {
            return query.since();
        }
        return query.tail() == 0 ? last.plusNanos(1) : starts.first();
    }

    private LineStarts lineStarts(String id, boolean tty, LogQuery query, long lines)
            throws IOException {
        LogQuery all = query.withoutFollowing();
        for (long messages = lines + MARGIN; ; messages *= 4) {
            var starts = new LineStarts(lines, messages);
            copy(id, tty, all.last(messages), starts);
            if (starts.known()) {
                return starts;
            }
        }
    }

    /** Passes on whole messages with their times. */
    private void copy(String id, boolean tty, LogQuery query, LogSink sink) throws IOException {
        try (EngineStream stream = open(id, query.stamped())) {
            if (tty) {
                var messages = new TerminalMessages(sink);
                Frames.copy(stream.in(), true, messages);
                messages.flush();
            } else {
                Frames.copy(stream.in(), false, sink);
            }
        }
    }

    private EngineStream open(String id, LogQuery query) {
        return Failures.translated(Kind.OTHER, () -> engine.http().stream("GET", query.target(id)));
    }

    private static RuntimeFailure lost(IOException e) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while reading a log");
        }
        return RuntimeFailure.of(
                Kind.ENGINE_UNAVAILABLE,
                "lost the engine while reading a log: " + e.getMessage(),
                e);
    }
}
