package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.AttachRequest;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

import java.time.Duration;

/** Connections with the first process of a container. */
final class CriAttachClient {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    private final CriClient engine;
    private final CriContainers containers;
    private final StreamingServerClient streams;

    CriAttachClient(CriClient engine, CriContainers containers, StreamingServerClient streams) {
        this.engine = engine;
        this.containers = containers;
        this.streams = streams;
    }

    StreamSession open(String containerId, StreamOptions options) {
        var asked =
                AttachRequest.newBuilder()
                        .setContainerId(containerId)
                        .setStdin(options.stdin())
                        .setStdout(options.stdout())
                        .setStderr(options.stderr())
                        .setTty(options.tty())
                        .build();
        String url = engine.runtime(Kind.EXEC, cri -> cri.attach(asked)).getUrl();
        return streams.connect(url, options, status -> awaitExit(containerId));
    }

    /** The streams tell nothing of the container's end, and may end before it. */
    private int awaitExit(String containerId) throws InterruptedException {
        for (Duration pause = FIRST_PAUSE; ; pause = longer(pause)) {
            Container container = containers.find(containerId);
            if (container == null) {
                throw ContainerRuntimeException.notFound(containerId);
            }
            if (container.state() instanceof ContainerState.Exited exited) {
                return exited.exitCode();
            }
            Thread.sleep(pause);
        }
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }
}
