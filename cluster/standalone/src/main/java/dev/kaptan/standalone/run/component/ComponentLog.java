package dev.kaptan.standalone.run.component;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestUriDecoder;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.memory.SimulatedKubeletApi;
import dev.kaptan.runtime.memory.InMemoryLogWriter;
import dev.kaptan.runtime.memory.InMemoryLogWriter.Line;

import org.apache.commons.lang3.StringUtils;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps the last lines that one component has logged, and serves them as the log of its Pod. */
final class ComponentLog extends UnsynchronizedAppenderBase<ILoggingEvent>
        implements BackendForwarder {
    private static final int MAX_LINES = 1000;
    private static final int MAX_LINE_LENGTH = 1000;

    private final List<String> packages;
    private final Deque<Line> lines = new ArrayDeque<>();
    private int total;

    private record Tail(int dropped, List<Line> lines) {
        int total() {
            return dropped + lines.size();
        }
    }

    /**
     * @param packages the prefixes of the component's loggers
     */
    ComponentLog(List<String> packages) {
        this.packages = packages;
        add(
                Instant.now(),
                "Running in Kaptan's process %d. kaptan logs has all its components"
                        .formatted(ProcessHandle.current().pid()));
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (packages.stream().anyMatch(event.getLoggerName()::startsWith)) {
            add(event.getInstant(), event.getLevel() + " " + event.getFormattedMessage());
        }
    }

    private synchronized void add(Instant time, String text) {
        lines.add(new Line(time, StringUtils.abbreviate(text, MAX_LINE_LENGTH).replace('\n', ' ')));
        total++;
        if (lines.size() > MAX_LINES) {
            lines.remove();
        }
        notifyAll();
    }

    private synchronized Tail awaitMoreThan(int seen) throws InterruptedException {
        while (total <= seen && isStarted()) {
            wait();
        }
        return new Tail(total - lines.size(), List.copyOf(lines));
    }

    /** Ends the requests that follow the log. */
    @Override
    public synchronized void stop() {
        super.stop();
        notifyAll();
    }

    @Override
    public void forward(ApiResponse target, Exchange exchange) throws IOException {
        var stream = (ApiResponse.NodeStream) target;
        if (stream.upgrade()) {
            throw ApiException.badRequest(
                    "this Pod shows a part of Kaptan's own process, and has no container to exec"
                            + " in, attach to or forward to");
        }
        var query = RequestUriDecoder.query(URI.create(stream.pathAndQuery()).getRawQuery());
        if (query.flag("previous")) {
            throw ApiException.badRequest("there is no previous container: see kaptan logs");
        }
        var options =
                SimulatedKubeletApi.logOptions(query, query.flag("follow"), InstantSource.system());
        exchange.setContentType("text/plain");
        var out = exchange.out();
        try (var _ = exchange.onDisconnect(Thread.currentThread()::interrupt)) {
            var tail = awaitMoreThan(0);
            var writer =
                    new InMemoryLogWriter(options, (bytes, _) -> out.write(bytes), tail.total());
            while (writer.write(tail.dropped(), tail.lines()) && options.follow() && isStarted()) {
                out.flush();
                tail = awaitMoreThan(tail.total());
            }
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the client has disconnected");
        }
    }
}
