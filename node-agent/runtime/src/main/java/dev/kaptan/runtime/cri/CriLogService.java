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

/** Reads the logs of this node's containers and rotates them on a background thread. */
final class CriLogService implements AutoCloseable {

    /**
     * How often log sizes are checked, equal to the kubelet's default {@code
     * containerLogMonitorInterval}.
     */
    private static final Duration MONITOR_INTERVAL = Duration.ofSeconds(10);

    private final CriClient criClient;
    private final CriContainerClient containers;
    private final LogFiles files;
    private final LogRotator rotator;
    private final Thread rotationThread;

    CriLogService(
            CriClient criClient,
            CriSettings settings,
            CriContainerClient containers,
            InstantSource clock) {
        this.criClient = criClient;
        this.containers = containers;
        this.files = new LogFiles(settings.logDirectory());
        this.rotator = new LogRotator(files, settings.logs(), clock);
        this.rotationThread =
                Thread.ofVirtual().name("log-rotation").start(this::rotatePeriodically);
    }

    @Nullable Path file(String containerId) {
        var status = IgnoreNotFound.orNull(() -> containers.status(containerId));
        return status == null || status.getLogPath().isEmpty()
                ? null
                : Path.of(status.getLogPath());
    }

    void read(String containerId, LogOptions options, LogSink sink) throws InterruptedException {
        Path log = Path.of(containers.status(containerId).getLogPath());
        try {
            LogReader.copy(log, options, sink, LogReader.untilExit(() -> state(containerId)));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "the log cannot be read: " + e.getMessage(), e);
        }
    }

    private @Nullable ContainerState state(String containerId) {
        Container container = containers.find(containerId);
        return container == null ? null : container.state();
    }

    private void rotatePeriodically() {
        try {
            while (true) {
                Thread.sleep(MONITOR_INTERVAL);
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
        var request = ReopenContainerLogRequest.newBuilder().setContainerId(containerId).build();
        criClient.runtime(Kind.OTHER, cri -> cri.reopenContainerLog(request));
    }

    @Override
    public void close() {
        rotationThread.interrupt();
    }
}
