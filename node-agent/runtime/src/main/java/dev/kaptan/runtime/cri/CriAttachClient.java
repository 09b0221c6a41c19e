package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.AttachRequest;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

import java.time.Duration;

/** Attaches to the main process of a container. */
final class CriAttachClient {

    private static final Duration INITIAL_POLL_DELAY = Duration.ofMillis(5);
    private static final Duration MAX_POLL_DELAY = Duration.ofMillis(500);

    private final CriClient criClient;
    private final CriContainerClient containers;
    private final StreamingServerClient streams;

    CriAttachClient(
            CriClient criClient, CriContainerClient containers, StreamingServerClient streams) {
        this.criClient = criClient;
        this.containers = containers;
        this.streams = streams;
    }

    StreamSession open(String containerId, StreamOptions options) {
        var request =
                AttachRequest.newBuilder()
                        .setContainerId(containerId)
                        .setStdin(options.stdin())
                        .setStdout(options.stdout())
                        .setStderr(options.stderr())
                        .setTty(options.tty())
                        .build();
        String url = criClient.runtime(Kind.EXEC, cri -> cri.attach(request)).getUrl();
        return streams.connect(url, options, status -> awaitExit(containerId));
    }

    /**
     * Polls until the container exits and returns its exit code. The attach streams do not report
     * the exit and may close earlier.
     */
    private int awaitExit(String containerId) throws InterruptedException {
        for (Duration pause = INITIAL_POLL_DELAY;
                ;
                pause = Backoff.doubled(pause, MAX_POLL_DELAY)) {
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
}
