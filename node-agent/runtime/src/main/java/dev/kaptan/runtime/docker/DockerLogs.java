package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.adapter.LogFilters.LimitingLogSink;
import dev.kaptan.runtime.adapter.LogFilters.StopCopyException;
import dev.kaptan.runtime.http.EngineStream;
import com.github.dockerjava.api.command.InspectContainerResponse;


import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.Objects;

/** Logs by the engine's own reader, which knows about rotation. */
final class DockerLogs {

    /** Messages read beyond the lines that are asked for; long lines have several. */
    private static final int MARGIN = 16;

    private final DockerEngineClient engine;

    DockerLogs(DockerEngineClient engine) {
        this.engine = engine;
    }

    void read(String containerId, LogOptions options, LogSink sink) throws InterruptedException {
        InspectContainerResponse container = ContainerInspector.find(engine, containerId);
        if (container == null) {
            throw ContainerRuntimeException.notFound(containerId);
        }
        boolean tty = Boolean.TRUE.equals(container.getConfig().getTty());
        Long limit = options.limitBytes();
        var counting = new LimitingLogSink(sink, limit == null ? Long.MAX_VALUE : limit);
        try {
            write(containerId, tty, DockerLogQuery.of(options), counting);
        } catch (StopCopyException e) {
            return; // as the caller wanted it
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private void write(String id, boolean tty, DockerLogQuery query, LimitingLogSink sink) throws IOException {
        var lines = new LineJoiningLogSink(sink, query.timestamps());
        if (query.follow()) {
            follow(id, tty, query.from(beginning(id, tty, query)), lines);
        } else if (query.tail() != null) {
            tail(id, tty, query, lines);
        } else if (query.timestamps()) {
            copy(id, tty, query, lines);
        } else {
            try (EngineStream stream = open(id, query)) {
                DockerStreamDemultiplexer.copy(stream.in(), tty, sink);
            }
        }
    }

    /**
     * Engines before 23.0 end a followed log when the container ends, though the reader may not
     * have come to the log's end: the rest is read afterwards.
     */
    private void follow(String id, boolean tty, DockerLogQuery query, LogSink sink) throws IOException {
        var once = new DeduplicatingLogSink(sink);
        copy(id, tty, query, once);
        DockerLogQuery rest = query.withoutFollowing();
        copy(id, tty, rest.from(once.resumeFrom(query.since())), once);
    }

    /** What is written between the two readings is left out, unless it is more than the margin. */
    private void tail(String id, boolean tty, DockerLogQuery query, LogSink sink) throws IOException {
        long lines = Objects.requireNonNull(query.tail());
        if (lines == 0) {
            return;
        }
        TailLineFinder starts = lineStarts(id, tty, query, lines);
        if (starts.first() == null) {
            return;
        }
        DockerLogQuery last = query.from(starts.first()).last(starts.messages() + MARGIN);
        copy(id, tty, last, new LineLimitingLogSink(sink, lines));
    }

    /** The instant that the wanted lines begin at. */
    private @Nullable Instant beginning(String id, boolean tty, DockerLogQuery query) throws IOException {
        if (query.tail() == null) {
            return query.since();
        }
        TailLineFinder starts = lineStarts(id, tty, query, Math.max(1, query.tail()));
        Instant last = starts.last();
        if (last == null) {
            return query.since();
        }
        return query.tail() == 0 ? last.plusNanos(1) : starts.first();
    }

    private TailLineFinder lineStarts(String id, boolean tty, DockerLogQuery query, long lines)
            throws IOException {
        DockerLogQuery all = query.withoutFollowing();
        for (long messages = lines + MARGIN; ; messages *= 4) {
            var starts = new TailLineFinder(lines, messages);
            copy(id, tty, all.last(messages), starts);
            if (starts.known()) {
                return starts;
            }
        }
    }

    /** Passes on whole messages with their times. */
    private void copy(String id, boolean tty, DockerLogQuery query, LogSink sink) throws IOException {
        try (EngineStream stream = open(id, query.stamped())) {
            if (tty) {
                var messages = new TtyLogSplitter(sink);
                DockerStreamDemultiplexer.copy(stream.in(), true, messages);
                messages.flush();
            } else {
                DockerStreamDemultiplexer.copy(stream.in(), false, sink);
            }
        }
    }

    private EngineStream open(String id, DockerLogQuery query) {
        return DockerExceptionTranslator.translated(Kind.OTHER, () -> engine.http().stream("GET", query.target(id)));
    }

    private static ContainerRuntimeException lost(IOException e) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while reading a log");
        }
        return ContainerRuntimeException.of(
                Kind.ENGINE_UNAVAILABLE,
                "lost the engine while reading a log: " + e.getMessage(),
                e);
    }
}
