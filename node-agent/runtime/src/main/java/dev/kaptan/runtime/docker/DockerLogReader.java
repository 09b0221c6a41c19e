package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.adapter.LogFilters.LimitingLogSink;
import dev.kaptan.runtime.adapter.LogFilters.StopCopyException;
import dev.kaptan.runtime.cri.log.LogReader;
import dev.kaptan.runtime.http.EngineStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;

/** Reads logs through the engine's API, which handles rotation. */
final class DockerLogReader {

    /**
     * How many more messages than lines to request, because Docker splits a long line into several
     * messages.
     */
    private static final int MARGIN = 16;

    private final DockerEngineClient engine;

    DockerLogReader(DockerEngineClient engine) {
        this.engine = engine;
    }

    void read(String containerId, LogOptions options, LogSink sink) throws InterruptedException {
        InspectContainerResponse container = ContainerInspector.find(engine, containerId);
        if (container == null) {
            throw ContainerRuntimeException.notFound(containerId);
        }
        if (engine.isPodman()) {
            readFile(container, options, sink);
            return;
        }
        boolean tty = Boolean.TRUE.equals(container.getConfig().getTty());
        Long limit = options.limitBytes();
        var logSink = new LimitingLogSink(sink, limit == null ? Long.MAX_VALUE : limit);
        try {
            write(containerId, tty, DockerLogQuery.of(options), logSink);
        } catch (StopCopyException e) {
            return; // the caller requested the stop
        } catch (IOException e) {
            throw connectionLost(e);
        }
    }

    private void write(String id, boolean tty, DockerLogQuery query, LimitingLogSink sink)
            throws IOException {
        var lines = new LineJoiningLogSink(sink, query.timestamps());
        if (query.follow()) {
            follow(id, tty, query.from(tailStart(id, tty, query)), lines);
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
     * Podman writes the CRI's format. Its API skips lines of a followed log when the container
     * exits, and its {@code tail} mixes up long lines.
     */
    private void readFile(InspectContainerResponse container, LogOptions options, LogSink sink)
            throws InterruptedException {
        try {
            LogReader.copy(
                    Path.of(container.getLogPath()),
                    options,
                    sink,
                    LogReader.untilExit(() -> state(container.getId())));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.OTHER,
                    "cannot read the log, for which the agent must be Podman's user: " + e,
                    e);
        }
    }

    private @Nullable ContainerState state(String id) {
        var found = ContainerInspector.find(engine, id);
        return found == null ? null : DockerContainerStateConverter.of(found);
    }

    /**
     * Follows a log, then reads it once more for any missed lines. Docker before 23.0 ends the
     * stream as soon as the container exits.
     */
    private void follow(String id, boolean tty, DockerLogQuery query, LogSink sink)
            throws IOException {
        var once = new DeduplicatingLogSink(sink);
        copy(id, tty, query, once);
        DockerLogQuery rest = query.withoutFollowing();
        copy(id, tty, rest.from(once.resumeFrom(query.since())), once);
    }

    /**
     * Copies the last lines of a log: one read finds where they start, and a second copies them.
     */
    private void tail(String id, boolean tty, DockerLogQuery query, LogSink sink)
            throws IOException {
        long lines = Objects.requireNonNull(query.tail());
        if (lines == 0) {
            return;
        }
        TailLineFinder lineFinder = lineStarts(id, tty, query, lines);
        if (lineFinder.first() == null) {
            return;
        }
        DockerLogQuery last = query.from(lineFinder.first()).last(lineFinder.messages() + MARGIN);
        copy(id, tty, last, new LineLimitingLogSink(sink, lines));
    }

    /**
     * Returns the timestamp from which to read to get the last {@code tail} lines; null means the
     * whole log.
     */
    private @Nullable Instant tailStart(String id, boolean tty, DockerLogQuery query)
            throws IOException {
        if (query.tail() == null) {
            return query.since();
        }
        TailLineFinder lineFinder = lineStarts(id, tty, query, Math.max(1, query.tail()));
        Instant last = lineFinder.last();
        if (last == null) {
            return query.since();
        }
        return query.tail() == 0 ? last.plusNanos(1) : lineFinder.first();
    }

    private TailLineFinder lineStarts(String id, boolean tty, DockerLogQuery query, long lines)
            throws IOException {
        DockerLogQuery all = query.withoutFollowing();
        for (long messages = lines + MARGIN; ; messages *= 4) {
            var lineFinder = new TailLineFinder(lines, messages);
            copy(id, tty, all.last(messages), lineFinder);
            if (lineFinder.known()) {
                return lineFinder;
            }
        }
    }

    /** Copies the log to the sink, one whole, timestamped message per write. */
    private void copy(String id, boolean tty, DockerLogQuery query, LogSink sink)
            throws IOException {
        try (EngineStream stream = open(id, query.withTimestamps())) {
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
        return open(query.target(id));
    }

    private EngineStream open(String target) {
        return DockerExceptionTranslator.translated(
                Kind.OTHER, () -> engine.http().stream("GET", target));
    }

    private static ContainerRuntimeException connectionLost(IOException e)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while reading a log");
        }
        return ContainerRuntimeException.of(
                Kind.ENGINE_UNAVAILABLE,
                "lost the connection to the engine while reading a log: " + e.getMessage(),
                e);
    }
}
