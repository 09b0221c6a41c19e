package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ReopenContainerLogRequest;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.cri.log.LogFiles;
import dev.kaptan.runtime.cri.log.LogReader;
import dev.kaptan.runtime.cri.log.LogRotator;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/** The logs of this node's containers; a thread of its own rotates them. */
final class CriLogs implements AutoCloseable {

    /** The kubelet's {@code containerLogMonitorInterval}. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

    private final CriClient engine;
    private final CriContainers containers;
    private final LogFiles files;
    private final LogRotator rotator;
    private final Thread keeper;

    CriLogs(CriClient engine, CriSettings settings, CriContainers containers, InstantSource clock) {
        this.engine = engine;
        this.containers = containers;
        this.files = new LogFiles(settings.logDirectory());
        this.rotator = new LogRotator(files, settings.logs(), clock);
        this.keeper = Thread.ofVirtual().name("log-rotation").start(this::keepSmall);
    }

    void read(String containerId, LogOptions options, LogSink sink) throws InterruptedException {
        Path log = Path.of(containers.status(containerId).getLogPath());
        try {
            LogReader.copy(log, options, sink, () -> goesOn(containerId));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(Kind.OTHER, "the log cannot be read: " + e.getMessage(), e);
        }
    }

    /** An engine that is away for a moment does not end the logs of what it runs. */
    private boolean goesOn(String containerId) {
        try {
            Container container = containers.find(containerId);
            return container != null && !(container.state() instanceof ContainerState.Exited);
        } catch (ContainerRuntimeException e) {
            return e.kind() == Kind.ENGINE_UNAVAILABLE;
        }
    }

    private void keepSmall() {
        try {
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                rotate();
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    void rotate() {
        rotator.rotate(this::writer);
    }

    private @Nullable Runnable writer(Path log) {
        return containers.list().stream()
                .filter(container -> container.state() instanceof ContainerState.Running)
                .filter(container -> path(container).equals(log))
                .findFirst()
                .<Runnable>map(container -> () -> reopen(container.id()))
                .orElse(null);
    }

    private Path path(Container container) {
        return files.directory(container.pod())
                .resolve(LogFiles.path(container.name(), container.attempt()));
    }

    private void reopen(String containerId) {
        var asked = ReopenContainerLogRequest.newBuilder().setContainerId(containerId).build();
        engine.runtime(Kind.OTHER, cri -> cri.reopenContainerLog(asked));
    }

    @Override
    public void close() {
        keeper.interrupt();
    }
}
